"""The lists of the server, and its tools on a flawed design."""

import json
import re
from pathlib import Path

from client import BRIEF, FLAWED, REPOSITORY, command, connect, files

WRITING = {"plan", "new", "set", "ask", "answer", "export", "handoff"}

MANIFESTS = """apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "shop/web:1"}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}
"""

# Three attempts at 70% utilisation sustain an overload.
STORM = """schema = 2
workload.main = { entry_service = "api", rate_peak = "14/s" }
service.api = { capacity = "1000/s", service_time.mean = "1ms" }
service.db = { capacity = "20/s", service_time.mean = "50ms" }
call.api-db = { from = "api", to = "db", timeout = "1s", attempts = 3, retry_on = ["timeout", "unavailable"], cancel_propagation = false }
"""


async def tools_resources_and_prompts_are_listed_in_both_generations():
    for mode in ("auto", "legacy"):
        async with connect(mode) as server:
            client = server.client
            for tool in (await client.list_tools()).tools:
                hints = tool.annotations
                assert hints.read_only_hint is (tool.name not in WRITING), tool.name
                assert hints.destructive_hint is (tool.name in ("set", "answer", "plan")), tool.name
                assert hints.open_world_hint is False and hints.idempotent_hint is not None
                assert len(tool.description) < 500 and not re.search(r"anyOf|oneOf|allOf|\$ref", json.dumps(tool.input_schema))

            page = await client.list_resources()
            resources = list(page.resources)
            while page.next_cursor:
                page = await client.list_resources(cursor=page.next_cursor)
                resources += page.resources
            names = [resource.name.split("/")[-1] for resource in resources]
            assert names[:3] == ["compact-mcp-list", "web-research", "sourcegraph"]
            assert sorted(names) == sorted(page["name"] for page in json.loads(command("reference", "--json").stdout)["pages"])
            text = (await client.read_resource(resources[0].uri)).contents[0].text
            assert text == (REPOSITORY / "reference/compact-mcp-list.md").read_text()
            assert "".join([page["text"] async for page in server.pages("explain", name="compact-mcp-list")]) == text

            assert [prompt.name for prompt in (await client.list_prompts()).prompts] == ["design", "review", "diagnose"]
            prompt = (await client.get_prompt("diagnose", {"symptom": "two leaders"})).messages[0].content.text
            assert "two leaders" in prompt and "advice.first.action" in prompt


async def reading_tools_agree_with_the_commands_and_change_no_file():
    Path(BRIEF).write_text(FLAWED)
    before = files()
    async with connect() as server:
        listed = []
        for scope in ("design", "advice"):
            listed += [f async for page in server.pages("check", brief=BRIEF, scope=scope) for f in page["findings"]]
        printed = json.loads(command("check", "--json", "--design", BRIEF).stdout)["findings"]
        assert [(f["key"], f["text"]) for f in listed] == [(f["key"], f["text"]) for f in printed]
        assert listed[0]["grade"] == "error"
        assert (await server.call("check", brief=BRIEF, scope="review"))["not_stated"]

        load = {"brief": BRIEF, "only": ["service.payments"]}
        numbers = [n["number"] async for page in server.pages("derive", **load) for n in page["numbers"]]
        assert any("2700/s" in number and "missed" in number for number in numbers), numbers
        tried = await server.call("derive", **load, what_if={"call.gateway-orders.attempts": 1})
        assert "900/s" in json.dumps(tried) and "2700/s" not in json.dumps(tried)

        claim = (await server.call("verify", brief=BRIEF))["claims"][0]
        assert claim["verdict"] == "false" and claim["counterexample"]

        for calculator in (await server.call("calc"))["calculators"]:
            described = await server.call("calc", calculator=calculator)
            assert described["example"] and set(described["example"]) <= set(described["inputs"]), calculator
        quorum = await server.call("calc", calculator="quorum", inputs={"n": 3, "r": 1, "w": 1})
        assert any("66.7" in line for line in quorum["results"]), quorum

        fields = [line async for page in server.pages("explain", name="call") for line in page["fields"]]
        assert any(line.startswith("timeout: ") for line in fields)
    assert files() == before


async def the_edits_of_a_fix_resolve_its_finding():
    Path(BRIEF).write_text(FLAWED)
    async with connect() as server:
        findings = [f async for page in server.pages("check", brief=BRIEF) for f in page["findings"]]
        fixable = [f for f in findings if "edits" in f.get("fixes", [{}])[0]]
        assert len(fixable) >= 2
        for finding in fixable:
            Path(BRIEF).write_text(FLAWED)
            result = await server.call("set", brief=BRIEF, source="agent", edits=finding["fixes"][0]["edits"])
            assert finding["key"] in result["resolved"], result
            assert "# Keep this comment." in Path(BRIEF).read_text()


async def a_scan_leads_to_a_brief():
    Path("deploy").mkdir()
    Path("deploy/shop.yaml").write_text(MANIFESTS)
    async with connect() as server:
        scan = await server.call("scan")
        printed = json.loads(command("scan", "--json").stdout)["findings"]
        assert [f["title"] for f in scan["findings"]] == [f["title"] for f in printed]
        assert any("deploy/shop.yaml:5 replicas: 1" in f["evidence"] for f in scan["findings"]), scan
        assert list(files()) == [Path("deploy/shop.yaml")]
        following = scan["next"][-1]
        created = await server.call(following["tool"], **following["arguments"])
        assert "web" in created["entities"]["service"]
        assert command("import", ".", "--check").returncode == 0


async def the_fix_of_a_simulation_makes_the_system_recover():
    Path(BRIEF).write_text(STORM)
    outage = {"brief": BRIEF, "faults": ["capacity:db,length=10s"]}
    async with connect() as server:
        result = await server.call("simulate", **outage)
        assert result["recovers"] is False and result["worst"]["cause"]
        assert (await server.call("simulate", **outage, what_if={"call.api-db.attempts": 1}))["recovers"]
        await server.call("set", brief=BRIEF, source="agent", edits=result["fixes"][0]["edits"])
        assert (await server.call("simulate", **outage))["recovers"]


async def pages_are_short_and_hold_every_finding():
    calls = [f'[service.s{i}]\n[call.c{i}]\nfrom = "orders"\nto = "s{i}"\nattempts = 3\ntimeout = "none"\n' for i in range(15)]
    Path(BRIEF).write_text(FLAWED + "".join(calls))
    async with connect() as server:
        pages = [page async for page in server.pages("check", brief=BRIEF)]
        printed = json.loads(command("check", "--json", "--design", BRIEF).stdout)["findings"]
        problems = [f for f in printed if f["grade"] != "advice"]
        assert len(pages) > 2 and [f["key"] for page in pages for f in page["findings"]] == [f["key"] for f in problems]


async def an_incident_leads_to_a_cause_and_its_record():
    Path(BRIEF).write_text(FLAWED)
    async with connect() as server:
        assert "retry-storm" in (await server.call("diagnose"))["symptoms"]
        incident = {"symptoms": ["retry storm"], "brief": BRIEF}
        tree = (await server.call("diagnose", **incident))["trees"][0]
        assert tree["safe_first_step"] and len(tree["questions"]) > 3
        assert "payments" in tree["shed_to"]
        tree = (await server.call("diagnose", **incident, answers={"5.3.q1": "yes", "5.3.q2": "yes", "5.3.q4": "no"}))["trees"][0]
        assert tree["state"] == "Most likely: Retry amplification." and "edits" not in tree["causes"][0], tree
        tree = (await server.call("diagnose", **incident, answers={"5.3.h1": "yes"}))["trees"][0]
        assert tree["state"] == "Confirmed: Retry amplification."
        cause = tree["causes"][0]
        assert any(key.startswith("RTY-02") for key in cause["findings"])
        await server.call("set", brief=BRIEF, source="agent", edits=cause["edits"])
        assert "[risk." in Path(BRIEF).read_text()


async def the_plugin_and_the_manual_match_the_tools():
    plugin = REPOSITORY / "plugin"
    assert json.loads((plugin / ".mcp.json").read_text())["mcpServers"]["dsbench"] == {"command": "dsbench", "args": ["mcp"]}
    skill = "".join(page.read_text() for page in sorted((plugin / "skills/architect").rglob("*.md")))
    manual = (REPOSITORY / "reference/mcp.md").read_text()
    allowed = re.search(r"^tools: (.*)$", (plugin / "agents/reviewer.md").read_text(), re.M)[1].split(", ")
    async with connect() as server:
        tools = (await server.client.list_tools()).tools
        reading = {f"mcp__plugin_dsbench_dsbench__{tool.name}" for tool in tools if tool.annotations.read_only_hint}
        assert set(allowed) == reading | {"Read", "Grep", "Glob"}
        for tool in tools:
            assert f"`{tool.name}`" in skill, tool.name
            row = re.search(rf"^\| `{tool.name}` \|(.*?)\|", manual, re.M)[1]
            assert re.findall(r"`(\w+)`", row) == list(tool.input_schema["properties"]), tool.name
        await server.call("new", brief=BRIEF)
        await server.call("set", **json.loads(re.search(r"```json(.*?)```", skill, re.S)[1]))
        for zones in (["a", "b"], ["a", "b", "d"], ["b", "d"]):
            await server.call("set", brief=BRIEF, source="user", values={"region.eu.zones": zones})
            stated = await server.call("explain", brief=BRIEF, name="region.eu")
            assert re.findall(r"region\.eu\.zone\.(\w+)", str(stated["values"])) == zones, stated
