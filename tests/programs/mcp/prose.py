"""Free prose with live figures, as the skill teaches it."""

import json
import re
from pathlib import Path

from client import BRIEF, REPOSITORY, connect, files

SKILL = (REPOSITORY / "plugin/skills/architect/SKILL.md").read_text()


def example(language):
    return re.search(rf"```{language}\n(.*?)```", SKILL, re.S)[1]


async def the_example_of_the_skill_gives_a_text_that_stays_true():
    async with connect() as server:
        await server.call("new", brief=BRIEF)
        stated = await server.call("set", **json.loads(example("json")))
        limits = await server.call("check", **stated["next"][-1]["arguments"])
        [threads] = limits["checks"]
        verdicts = [line.split(",")[0] for line in threads["scenarios"]]
        assert verdicts == ["@peak holds", "@zone holds", "@growth holds", "@slow fails"]
        assert threads["with_changes"][-1].startswith("@slow holds")

        export = limits["next"][0]["arguments"]
        file = Path(export["into"])
        file.parent.mkdir()
        file.write_text("At 60/s, it needs {= threads.need}.\n")
        draft = await server.call("export", **export)
        assert draft["text"] == "At 60/s, it needs 90 threads.\n"
        assert draft["typed_figures"] == ["line 1: 60/s"]
        assert draft["inputs_not_in_the_text"] == ["charge_time (line 1)"]
        assert draft["checks_without_a_claim"] == ["threads"]

        file.write_text(example("markdown"))
        written = await server.call("export", **export)
        assert "60/s x 8 s needs 480 threads" in written["text"]
        assert not {"false_claims", "typed_figures", "inputs_not_in_the_text", "checks_without_a_claim", "notes"} & set(written)

        before, more = files(), {"workload.checkout.rate_peak": "200/s"}
        tried = await server.call("export", **export, what_if=more)
        assert files() == before
        await server.call("set", brief=BRIEF, source="user", values=more)
        grown = await server.call("export", **export)
        assert (tried["text"], tried["false_claims"]) == (grown["text"], grown["false_claims"])
        assert "200/s x 8 s needs 1,600 threads" in grown["text"]
        assert [claim.split(" is false")[0] for claim in grown["false_claims"]] == [f"{file}:2: the claim `holds threads @changed`"]

        results = (await server.call("calc", brief=BRIEF, formula="busy @slow\nbussy\npool"))["results"]
        assert results[0].endswith("1,600 threads") and "did you mean `busy`" in results[1] and results[2] == "pool: 50 threads"


async def the_wrong_figures_of_an_rfc_are_reported():
    marker = re.search(r"`(<!-- dsbench: =.*?)`", SKILL)[1]
    text = f"Charges hold {marker}.\n" + "A long text follows on a second page.\n" * 280
    Path("rfc.md").write_text(text)
    async with connect() as server:
        await server.call("new", brief=BRIEF)
        await server.call("set", **json.loads(example("json")))
        pages = [page async for page in server.pages("export", brief=BRIEF, into="rfc.md", check=True)]
    assert pages[0]["wrong_figures"] == ["rfc.md:1: the text says 75 threads, but the result is 60/s x 1.5 s = 90 threads"]
    assert len(pages) == 2 and "".join(page["text"] for page in pages) == text.replace(marker, "90 threads")
    assert Path("rfc.md").read_text() == text


async def each_of_many_false_claims_has_its_place():
    Path("rfc.md").write_text("It always fits{holds threads}.\n\n" * 15)
    async with connect() as server:
        await server.call("new", brief=BRIEF)
        await server.call("set", **json.loads(example("json")))
        claims = (await server.call("export", brief=BRIEF, into="rfc.md"))["false_claims"]
    assert re.findall(r"rfc\.md:(\d+)", " ".join(claims)) == [str(line) for line in range(1, 30, 2)]
