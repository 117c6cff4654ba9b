#!/usr/bin/env python3
"""Compares the load from which a real system no longer recovers with the prediction of `dsbench simulate`.

    python3 benches/closed_loop/run.py DSBENCH [--attempts 2] [--loads 3,3.5,4,4.5,5,5.5] [--runs 1]

The system is the one of system.brief.toml: the generated k6 script, HAProxy with a timeout and retries, and a server
with four workers. Each load gets its own three processes on loopback, and all loads run at the same time. Needs `k6` and
`haproxy` on PATH. A run takes 200 s.
"""

import argparse
import asyncio
import csv
import json
import os
import random
import socket
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

BRIEF = (Path(__file__).parent / "system.brief.toml").read_text()
# These values repeat those of the brief and of the script that is generated from it.
WORKERS, SERVICE_S, TIMEOUT_S, PEAK, LENGTH_S = 4, 0.4, 2, 5, 200
FAULT = "load,factor=5,from=60s,length=4s"
# `simulate` calls a run recovered if this share of the requests of its last seconds succeeds.
GOOD, LAST_S = 0.9, 20

HAPROXY = """
global
    nbthread 1
    maxconn 4000
defaults
    mode http
    timeout connect 5s
    timeout client 5m
    timeout server {timeout}s
    retries {retries}
    retry-on response-timeout
listen proxy
    bind 127.0.0.1:{front}
    server backend 127.0.0.1:{back}
"""


class Server:
    """Workers that sleep for an exponential time, behind one unbounded queue. Abandoned requests are still served."""

    def __init__(self, seed):
        self.queue, self.random, self.late = asyncio.Queue(), random.Random(seed), []

    async def work(self):
        end = 0
        while True:
            arrival, writer = await self.queue.get()
            # Counted from the planned end of the last request, so that late wake-ups on a busy machine cost no capacity.
            end = max(end, arrival) + self.random.expovariate(1 / SERVICE_S)
            if end > time.monotonic():
                await asyncio.sleep(end - time.monotonic())
            if not writer.is_closing():
                writer.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
                writer.close()
            self.late.append(time.monotonic() - end)

    async def accept(self, reader, writer):
        try:
            await reader.readuntil(b"\r\n\r\n")
            self.queue.put_nowait((time.monotonic(), writer))
            # The proxy closes the connection at its timeout; the request keeps its place in the queue.
            await reader.read()
        except (OSError, asyncio.IncompleteReadError):
            pass
        writer.close()


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


async def measure(folder, load, attempts, seed):
    """One run: the share of good requests at its end, the exit code of k6, dropped requests, the longest stall."""
    server = Server(seed)
    listener = await asyncio.start_server(server.accept, "127.0.0.1", 0, backlog=1000)
    workers = [asyncio.create_task(server.work()) for _ in range(WORKERS)]
    front, back = free_port(), listener.sockets[0].getsockname()[1]
    config, results = folder / f"{front}.cfg", folder / f"{front}.csv"
    config.write_text(HAPROXY.format(timeout=TIMEOUT_S, retries=attempts - 1, front=front, back=back))
    # Enough virtual users for a spike in which every request waits for all its attempts.
    variables = [f"BASE_URL=http://127.0.0.1:{front}", f"RATE_SCALE={load / PEAK}", f"VUS={load * 5 * attempts * TIMEOUT_S + 10:.0f}"]
    k6 = ["k6", "run", "-q", "--no-usage-report", "--address", "", "--out", f"csv={results}", str(folder / "spike.js")]
    processes = [await asyncio.create_subprocess_exec("haproxy", "-db", "-f", config)]
    try:
        await asyncio.sleep(2)
        arguments = [word for variable in variables for word in ("-e", variable)]
        direct = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL, "env": direct}
        processes.append(await asyncio.create_subprocess_exec(*k6, *arguments, **quiet))
        code = await asyncio.wait_for(processes[1].wait(), LENGTH_S + 120)
    finally:
        for process in processes:
            if process.returncode is None:
                process.kill()
                await process.wait()
        for worker in workers:
            worker.cancel()
        listener.close()
    with results.open() as file:
        rows = list(csv.DictReader(file))
    # Requests are counted by the order of their ends, which differs from that of their starts by a few seconds at most.
    failed = [float(r["metric_value"]) for r in rows if (r["metric_name"], r["scenario"]) == ("http_req_failed", "recovery")]
    dropped = sum(float(r["metric_value"]) for r in rows if r["metric_name"] == "dropped_iterations")
    return 1 - statistics.mean(failed[-round(load * LAST_S) :]), code, dropped, max(server.late)


def predict(dsbench, folder, load):
    """The share of the simulated runs that recover."""
    options = ["--fault", FAULT, "--duration", f"{LENGTH_S}s", "--load", f"{load}/s", "--seeds", "40", "--json"]
    ran = subprocess.run([dsbench, "simulate", folder / "system.brief.toml", *options], capture_output=True, text=True)
    if ran.returncode > 1:
        raise SystemExit(ran.stdout + ran.stderr)
    return statistics.mean(run["recovers"] for run in json.loads(ran.stdout)["scenarios"][0]["runs"])


def limit(shares):
    """The load at which half of the runs recover, interpolated between two loads."""
    pairs = zip(list(shares.items()), list(shares.items())[1:])
    crossings = [a + (b - a) * (x - 0.5) / (x - y) for (a, x), (b, y) in pairs if x >= 0.5 > y]
    return statistics.mean(crossings) if crossings else None


async def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("dsbench")
    parser.add_argument("--attempts", type=int, default=2)
    parser.add_argument("--loads", default="3,3.5,4,4.5,5,5.5", help="requests per second")
    parser.add_argument("--runs", type=int, default=1, help="runs at each load")
    args = parser.parse_args()
    loads = sorted(float(load) for load in args.loads.split(","))
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "system.brief.toml").write_text(BRIEF.replace("attempts = 2", f"attempts = {args.attempts}"))
        generate = [args.dsbench, "generate", "load-test", folder / "system.brief.toml", "--out", folder]
        subprocess.run(generate, check=True, stdout=subprocess.DEVNULL)
        recovered = {load: [] for load in loads}
        print("load/s  good at the end  exit of k6  dropped  longest stall  load average")
        for run in range(args.runs):
            results = await asyncio.gather(*(measure(folder, load, args.attempts, f"{run} {load}") for load in loads))
            for load, (good, code, dropped, late_s) in zip(loads, results):
                recovered[load].append(good >= GOOD)
                row = f"{load:6g}  {good:15.0%}  {code:10}  {dropped:7.0f}  {late_s * 1000:10.0f} ms"
                print(f"{row}  {os.getloadavg()[1]:12.1f}", flush=True)
        measured = {load: statistics.mean(runs) for load, runs in recovered.items()}
        predicted = {load: predict(args.dsbench, folder, load) for load in loads}
    print("\nload/s  real runs that recover  simulated runs that recover")
    for load in loads:
        print(f"{load:6g}  {measured[load]:22.0%}  {predicted[load]:27.0%}")
    real, simulated = limit(measured), limit(predicted)
    if real is None or simulated is None:
        raise SystemExit("A limit lies outside these loads; choose others with --loads.")
    print(f"\nHalf of the runs recover at {real:.1f}/s; predicted: {simulated:.1f}/s ({simulated / real - 1:+.1%}).")


asyncio.run(main())
