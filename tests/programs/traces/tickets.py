"""Records the traces of a small ticket shop with the OpenTelemetry SDK: tickets.py FAULT OUTPUT.

Each service is a process on loopback. `web` calls `booking`, which calls two instances of `seats` in parallel and then
`ledger` (3 attempts of 200 ms, 40 ms apart). The faults are none, slow-instance, retry-storm and queue.
"""

import multiprocessing
import os
import socketserver
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer

os.environ["OTEL_SEMCONV_STABILITY_OPT_IN"] = "http"

import urllib3
from opentelemetry import context, trace
from opentelemetry.exporter.otlp.json.file.trace_exporter import FileSpanExporter
from opentelemetry.instrumentation.urllib3 import URLLib3Instrumentor
from opentelemetry.instrumentation.wsgi import OpenTelemetryMiddleware
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor

# Enough that a pause of the machine, which reorders a few requests, leaves each fault significant.
REQUESTS = 40
INSTANCES = ["web-0", "booking-0", "seats-0", "seats-1", "ledger-0"]
# No output of dsbench may contain this.
QUERY = "?user=kim%40example.com"


class Server(socketserver.ThreadingMixIn, WSGIServer):
    # A full backlog would delay a connection by a second.
    request_queue_size = 128

    def handle_error(self, *_: Any) -> None:
        """A caller that has timed out closes its connection."""


class Quiet(WSGIRequestHandler):
    def log_message(self, *_: Any) -> None:
        pass


def get(url: str, timeout: float = 20.0) -> bool:
    try:
        return urllib3.PoolManager().request("GET", url + QUERY, timeout=timeout, retries=False).status == 200
    except urllib3.exceptions.HTTPError:
        return False


def work(instance: str, fault: str, urls: dict[str, str], worker: ThreadPoolExecutor) -> bool:
    if instance == "web-0":
        return get(urls["booking-0"] + "/reserve")
    if instance == "booking-0":
        parent = context.get_current()

        def seats(name: str) -> bool:
            context.attach(parent)
            return get(urls[name] + "/free")

        with ThreadPoolExecutor() as pool:
            list(pool.map(seats, ["seats-0", "seats-1"]))
        for attempt in range(3):
            time.sleep(0.04 if attempt else 0)
            if get(urls["ledger-0"] + "/charge", 0.2 if fault == "retry-storm" else 20.0):
                return True
        return False
    if (instance, fault) == ("ledger-0", "queue"):
        worker.submit(time.sleep, 0.3).result()
    slow = (instance, fault) in [("seats-1", "slow-instance"), ("ledger-0", "retry-storm")]
    time.sleep(0.5 if slow else 0.03)
    return True


def serve(instance: str, server: Server, fault: str, urls: dict[str, str], folder: str, done: Any) -> None:
    provider = TracerProvider(resource=Resource({"service.name": instance[:-2], "service.instance.id": instance}))
    provider.add_span_processor(BatchSpanProcessor(FileSpanExporter(Path(folder, instance))))
    trace.set_tracer_provider(provider)
    URLLib3Instrumentor().instrument()
    # Unlike a lock, it serves in the order of arrival.
    worker = ThreadPoolExecutor(1)

    def app(_: dict[str, Any], respond: Callable[..., Any]) -> Iterable[bytes]:
        respond("200 OK" if work(instance, fault, urls, worker) else "503 Unavailable", [("Content-Length", "0")])
        return [b""]

    server.set_app(OpenTelemetryMiddleware(app))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    done.wait()
    server.shutdown()
    server.server_close()
    provider.shutdown()


def main(fault: str, output: str) -> None:
    fork = multiprocessing.get_context("fork")
    servers = {name: Server(("127.0.0.1", 0), Quiet) for name in INSTANCES}
    urls = {name: f"http://127.0.0.1:{server.server_port}" for name, server in servers.items()}
    done = fork.Event()
    with tempfile.TemporaryDirectory() as folder:
        processes = [fork.Process(target=serve, args=(name, server, fault, urls, folder, done)) for name, server in servers.items()]
        for process in processes:
            process.start()
        try:
            time.sleep(0.5)
            with ThreadPoolExecutor(REQUESTS) as users:
                for _ in range(REQUESTS):
                    users.submit(get, urls["web-0"] + "/book")
                    time.sleep(0.15)
        finally:
            done.set()
            for process in processes:
                process.join()
        Path(output).write_text("".join(Path(folder, name).read_text() for name in INSTANCES))


if __name__ == "__main__":
    main(*sys.argv[1:])
