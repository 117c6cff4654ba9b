"""Wrong calls, paths outside the folder, other writers, and long sessions."""

import asyncio
import re
import tomllib
from pathlib import Path

from client import BRIEF, ENVIRONMENT, FLAWED, Pipes, connect, files


async def wrong_calls_are_error_results_and_the_server_goes_on():
    Path(BRIEF).write_text(FLAWED)
    Path("broken.brief.toml").write_text('schema = 2\n[brief]\ntitel = "Shop"\n')
    Path("binary.brief.toml").write_bytes(b"\xff\xfe\x00")
    before = files()
    changing = {"brief": BRIEF, "source": "user"}
    async with connect() as server:
        for tool, arguments, expected in [
            ("check", {}, "brief is missing"),
            ("check", {"breif": BRIEF}, "did you mean `brief`"),
            ("check", {"brief": 3}, "brief: found 3, expected a string"),
            ("check", {"brief": "-"}, "expected a file NAME.brief.toml"),
            ("check", {"brief": "a\0.brief.toml"}, ".brief.toml"),
            ("check", {"brief": "shpo.brief.toml"}, BRIEF),
            ("check", {"brief": "broken.brief.toml"}, "broken.brief.toml:3:1"),
            ("check", {"brief": "binary.brief.toml"}, "UTF-8"),
            ("check", {"brief": BRIEF, "offset": 2**63}, "first page"),
            ("check", {"brief": BRIEF, "scope": "all"}, "one of design, limits, advice, review"),
            ("derive", {"brief": BRIEF, "what_if": {"call.gateway-orders.retries": 1}}, " attempts,"),
            ("new", {"brief": "notes.txt"}, ".brief.toml"),
            ("set", {"brief": BRIEF, "values": {"brief.title": "A"}}, "source is missing"),
            ("set", changing, "nothing to set"),
            ("set", changing | {"values": {"brief.title": "A", "call.gateway-orders.attempts": 0}}, "attempts"),
            ("set", changing | {"values": {"call.gateway-orders.to": "ordres"}}, "`orders`"),
            ("set", changing | {"values": {"service.orders": None}}, "orders"),
            ("set", changing | {"edits": [{"op": "drop", "path": "brief"}]}, "set, append, unset or rename"),
            ("answer", changing | {"answers": {"Is this a question?": "yes"}}, "unchanged"),
            ("calc", {"calculator": "quorum", "inputs": {"nodes": 3}}, "nodes: unknown input"),
            ("simulate", {"brief": BRIEF, "faults": ["capacity:paymnts"]}, "payments"),
            ("scan", {}, "no configuration files"),
            ("diagnose", {"symptoms": ["retry-strom"]}, "retry-storm"),
            ("diagnose", {"answers": {"5.3.q2": "maybe"}}, "5.3.q2"),
            ("explain", {"name": "call.backoff.jiter"}, "jitter"),
        ]:
            text = await server.fails(tool, **arguments)
            assert expected in text, (tool, arguments, text)
        assert (await server.call("check", brief=BRIEF))["findings"]
    assert files() == before


async def nothing_outside_the_folder_is_read_or_written():
    outside = Path("../outside").resolve()
    outside.mkdir()
    (outside / BRIEF).write_text(FLAWED)
    Path(BRIEF).write_text(FLAWED)
    Path("link").symlink_to(outside)
    Path("linked.brief.toml").symlink_to(outside / BRIEF)
    Path("dangling.brief.toml").symlink_to(outside / "new.brief.toml")
    Path("sub").mkdir()
    Path("sub/brief.schema.json").symlink_to(outside / "brief.schema.json")
    Path("docs").mkdir()
    Path("docs/shop").symlink_to(outside)
    Path("handoff").symlink_to(outside)
    (outside / "compose.yaml").write_text("services:\n  secret-service: {image: a}\n")
    Path("compose.yaml").write_text("services:\n  web: {image: a}\n")
    Path("compose.override.yaml").symlink_to(outside / "compose.yaml")
    before = files(outside)
    async with connect() as server:
        for tool in (await server.client.list_tools()).tools:
            if "brief" not in tool.input_schema["properties"]:
                continue
            more = {"set": {"source": "user", "values": {"brief.title": "A"}}, "answer": {"source": "user", "answers": {}}}
            for path in [f"../outside/{BRIEF}", str(outside / BRIEF), f"link/{BRIEF}", "linked.brief.toml", "dangling.brief.toml"]:
                assert "is not below" in await server.fails(tool.name, brief=path, **more.get(tool.name, {}))
        assert "is not below" in await server.fails("new", brief="sub/a.brief.toml")
        for path in ("..", "link", "compose.override.yaml"):
            assert "is not below" in await server.fails("scan", paths=[path])
            assert "is not below" in await server.fails("new", brief="a.brief.toml", **{"from": [path]})
        assert "leads outside" in str((await server.call("scan"))["not_read"])
        assert (await server.call("new", brief="a.brief.toml", **{"from": ["."]}))["entities"]["service"] == ["web"]
        for tool in ("export", "handoff"):
            for folder in ("..", "link", "link/new"):
                assert "is not below" in await server.fails(tool, brief=BRIEF, out=folder)
            await server.fails(tool, brief=BRIEF)
    assert files(outside) == before


async def the_work_of_a_person_is_never_overwritten():
    Path(BRIEF).write_text(FLAWED)
    async with connect() as server:
        await server.call("export", brief=BRIEF)
        assert (await server.call("handoff", brief=BRIEF, about="algorithm"))["folder"] == "handoff/shop"
        assert "planner" in Path("handoff/shop/clink.json").read_text()
        document = Path("docs/shop.md")
        exported = document.read_text()
        assert "| Goal |" in exported
        document.write_text(exported.replace("| Goal |", "| My goal |"))
        Path("docs/prompt.txt").write_text("Mine.")
        before = files()
        assert "edited by hand" in await server.fails("export", brief=BRIEF)
        assert "exists already" in await server.fails("new", brief=BRIEF)
        assert "other files" in await server.fails("handoff", brief=BRIEF, out="docs")
    assert files() == before


async def concurrent_writers_lose_no_value():
    Path(BRIEF).write_text("schema = 2\n")
    async with connect() as one, connect("legacy") as other:
        await asyncio.gather(*[
            server.call("set", brief=BRIEF, source="user", values={f"service.s{i}.replicas": i + 1})
            for i, server in enumerate([one, other] * 10)
        ])
    assert tomllib.loads(Path(BRIEF).read_text())["service"] == {f"s{i}": {"replicas": i + 1} for i in range(20)}


def broken_and_oversized_messages_are_survived():
    pipes = Pipes()
    for line in [b"not json", b"\xff\xfe", b"[" * 100_000, b'{"jsonrpc": "2.0"}', b"x" * 3_000_000]:
        pipes.write(line)
    assert pipes.call("explain", name="x" * 3_000_000)["error"]["code"] == -32600
    assert "expected one of" in pipes.call("nothing")["error"]["message"]
    long = pipes.call("explain", name="x" * 100_000)["result"]
    assert long["isError"] and len(long["content"][0]["text"]) < 2_000
    assert not pipes.call("explain", name="RTY-02")["result"]["isError"]
    pipes.close()


def a_cancelled_call_frees_its_worker():
    """More endless calls than workers: the last call is answered only if cancellation ends them."""
    Path(BRIEF).write_text(FLAWED)
    pipes = Pipes()
    endless = {"brief": BRIEF, "faults": [f"capacity:payments,length={n}s" for n in range(10, 200)] * 20}
    calls = [pipes.request("tools/call", name="simulate", arguments=endless, _meta={"progressToken": i}) for i in range(5)]
    late = pipes.request("tools/call", name="set", arguments={"brief": BRIEF, "source": "user", "values": {"brief.title": "A"}})
    assert pipes.read()["method"] == "notifications/progress"
    assert pipes.reply(pipes.request("tools/list"))["result"]["tools"]
    for call in [late, *calls]:
        pipes.notify("notifications/cancelled", requestId=call)
    assert not pipes.call("explain", name="RTY-02")["result"]["isError"]
    pipes.close()
    assert Path(BRIEF).read_text() == FLAWED


def memory_does_not_grow_over_ten_thousand_calls():
    Path(BRIEF).write_text(FLAWED)
    # glibc keeps an arena for each thread that has run at once, which looks like growth.
    ENVIRONMENT["MALLOC_ARENA_MAX"] = "1"
    pipes = Pipes()

    def calls(numbers):
        for i in numbers:
            if i % 500 == 0:
                tool, arguments = "set", {"brief": BRIEF, "source": "agent", "values": {"workload.checkout.rate_peak": f"{i + 1}/s"}}
            elif i % 500 == 1:
                tool, arguments = "check", {"brief": BRIEF}
            else:
                tool, arguments = [
                    ("calc", {"calculator": "concurrency", "inputs": {"rate": f"{i}/s", "time": "20ms"}}),
                    ("check", {"brief": f"missing-{i}.brief.toml"}),
                    ("explain", {"name": "clock"}),
                ][i % 3]
            assert pipes.call(tool, **arguments)["result"]["isError"] is ("missing" in arguments.get("brief", ""))
        return int(re.search(r"RssAnon:\s+(\d+)", Path(f"/proc/{pipes.process.pid}/status").read_text())[1])

    warm, final = calls(range(2_000)), calls(range(2_000, 10_000))
    assert final - warm < 2_048, (warm, final)
    pipes.close()
