"""Connections to the server: through the official client, and through bare pipes."""

import asyncio
import contextlib
import inspect
import json
import os
import subprocess
from pathlib import Path

from mcp import Client, StdioServerParameters

DSBENCH = os.environ["DSBENCH"]
REPOSITORY = Path(__file__).resolve().parents[3]
ENVIRONMENT = {"HOME": str(Path.cwd().parent), "SOURCE_DATE_EPOCH": "1790000000"}
BRIEF = "shop.brief.toml"
# Some clients cut a result at this size.
RESULT_BYTES = 10 * 1024

# Three layers of three attempts, and reads that can miss a write.
FLAWED = """schema = 2
# Keep this comment.
[workload.checkout]
entry_service = "gateway"
rate_peak = "300/s"
datasets = ["cart"]

[service.gateway]
[service.orders]
datasets = ["cart"]
[service.payments]
capacity = "500/s"

[call.gateway-orders]
from = "gateway"
to = "orders"
attempts = 3
retry_budget.kind = "none"

[call.orders-payments]
from = "orders"
to = "payments"
attempts = 3
retry_budget.kind = "none"

[dataset.cart]
replication = { scheme = "leaderless_quorum", n = 3, r = 1, w = 1 }
operation.get = { kind = "read", consistency = "linearizable" }
operation.put = { kind = "write", consistency = "linearizable" }
"""


def run(test):
    asyncio.run(test()) if inspect.iscoroutinefunction(test) else test()


def command(*arguments):
    done = subprocess.run([DSBENCH, *arguments], env=ENVIRONMENT, capture_output=True, text=True)
    assert done.returncode in (0, 1), done.stderr
    return done


def files(folder="."):
    return {path: path.read_bytes() for path in Path(folder).rglob("*") if path.is_file()}


class Server:
    def __init__(self, client):
        self.client = client

    async def call(self, tool, **arguments):
        result = await self.client.call_tool(tool, arguments)
        assert not result.is_error, (tool, arguments, result.structured_content)
        text = result.content[0].text
        assert json.loads(text) == result.structured_content
        assert len(text.encode()) <= RESULT_BYTES, (tool, len(text))
        return result.structured_content

    async def fails(self, tool, **arguments):
        """The messages and hints of a call that must fail."""
        result = await self.client.call_tool(tool, arguments)
        assert result.is_error, (tool, arguments, result.structured_content)
        error = result.structured_content["error"]
        return "\n".join(error["messages"] + error.get("hints", []))

    async def pages(self, tool, **arguments):
        while arguments is not None:
            page = await self.call(tool, **arguments)
            yield page
            arguments = next((call["arguments"] for call in page.get("next", []) if "offset" in call["arguments"]), None)


@contextlib.asynccontextmanager
async def connect(mode="auto", **options):
    parameters = StdioServerParameters(command=DSBENCH, args=["mcp"], env=ENVIRONMENT)
    async with Client(parameters, mode=mode, **options) as client:
        yield Server(client)


class Pipes:
    """A client that can send what the official one would reject."""

    def __init__(self):
        self.process = subprocess.Popen([DSBENCH, "mcp"], env=ENVIRONMENT, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.last_id = 0
        info = {"name": "pipes", "version": "1"}
        self.reply(self.request("initialize", protocolVersion="2025-06-18", capabilities={}, clientInfo=info))
        self.notify("notifications/initialized")

    def write(self, line):
        self.process.stdin.write(line + b"\n")
        self.process.stdin.flush()

    def notify(self, method, **params):
        self.write(json.dumps({"jsonrpc": "2.0", "method": method, "params": params}).encode())

    def request(self, method, **params):
        self.last_id += 1
        self.write(json.dumps({"jsonrpc": "2.0", "id": self.last_id, "method": method, "params": params}).encode())
        return self.last_id

    def read(self):
        return json.loads(self.process.stdout.readline())

    def reply(self, to):
        while (message := self.read()).get("id") != to:
            pass
        return message

    def call(self, tool, **arguments):
        return self.reply(self.request("tools/call", name=tool, arguments=arguments))

    def close(self):
        self.process.stdin.close()
        assert self.process.wait() == 0
