"""The system of benches/simulate.rs in SimPy. Prints its requests, attempts, good requests and processor seconds."""

import random
import time

import simpy

LOAD, SERVERS, SERVICE_TIME, TIMEOUT, ATTEMPTS = 280, 3, 0.010, 1.0, 2
OUTAGE, DURATION = (20, 30), 300

env = simpy.Environment()
database = simpy.Resource(env, SERVERS)
requests = attempts = good = 0


def work():
    # Abandoned work keeps its place and is done in full.
    with database.request() as turn:
        yield turn
        if OUTAGE[0] <= env.now < OUTAGE[1]:
            yield env.timeout(OUTAGE[1] - env.now)
        yield env.timeout(random.expovariate(1 / SERVICE_TIME))


def request():
    global attempts, good
    for _ in range(ATTEMPTS):
        attempts += 1
        answer = env.process(work())
        if answer in (yield answer | env.timeout(TIMEOUT)):
            good += 1
            return


def arrivals():
    global requests
    while True:
        yield env.timeout(random.expovariate(LOAD))
        requests += 1
        env.process(request())


random.seed(1)
env.process(arrivals())
start = time.process_time()
env.run(until=DURATION)
print(requests, attempts, good, time.process_time() - start)
