const BASE_URL = (__ENV.BASE_URL || '').replace(/\/+$/, '');
if (!/^https?:\/\/[^/]/.test(BASE_URL)) {
  throw new Error('Set BASE_URL to the system under test: k6 run -e BASE_URL=https://HOST FILE');
}

function setting(name, otherwise) {
  if (__ENV[name] === undefined) return otherwise;
  const value = Number(__ENV[name]);
  if (!(value > 0 && Number.isFinite(value))) throw new Error(`${name} must be a number above 0, not "${__ENV[name]}"`);
  return value;
}

const RATE_SCALE = setting('RATE_SCALE', 1);
const TIME_SCALE = setting('TIME_SCALE', 1);
const VUS = Math.ceil(setting('VUS', 0));

const scenarios = {};
const thresholds = {};
let startMs = 0;
for (const step of PLAN.steps) {
  // k6 accepts only whole rates and durations of at least a second.
  const perHour = (rate) => Math.ceil(rate * RATE_SCALE * 3600);
  const lengthMs = Math.max(1000, Math.round(step.seconds * TIME_SCALE * 1000));
  // Little's law: requests in flight = rate x latency.
  const inFlight = (ms) => Math.ceil((step.rate * RATE_SCALE * ms) / 1000) + 10;
  const allocated = VUS || inFlight(PLAN.latencyMs);
  scenarios[step.name] = {
    executor: 'ramping-arrival-rate',
    startTime: `${startMs}ms`,
    timeUnit: '1h',
    startRate: perHour(step.startRate),
    stages: [{ target: perHour(step.rate), duration: `${lengthMs}ms` }],
    preAllocatedVUs: allocated,
    maxVUs: VUS || Math.max(allocated, Math.min(inFlight(PLAN.timeoutMs), PLAN.maxVUs)),
    gracefulStop: `${PLAN.timeoutMs + 1000}ms`,
  };
  startMs += lengthMs;

  // k6 drops a request when no virtual user is free, and would still pass.
  const planned = (((step.startRate + step.rate) / 2) * RATE_SCALE * lengthMs) / 1000;
  if (step.mayDrop !== undefined) {
    thresholds[`dropped_iterations{scenario:${step.name}}`] = [`count<=${Math.floor(planned * step.mayDrop)}`];
  }
  for (const limit of step.judged ? PLAN.limits : []) {
    const tags = `{scenario:${step.name},workload:${limit.workload}}`;
    (thresholds[limit.metric + tags] = thresholds[limit.metric + tags] || []).push(limit.threshold);
    // A threshold without samples would pass.
    thresholds[`http_reqs${tags}`] = ['count>0'];
  }
}

// Without redirects, all load goes to BASE_URL, and a login page does not count as success.
export const options = { scenarios, thresholds, maxRedirects: 0, discardResponseBodies: true };

const expected = PLAN.requests.map((request) => http.expectedStatuses(...(request.expect || [{ min: 200, max: 299 }])));

// A key from 1 to `count`. Low keys are the popular ones.
function key({ count, kind, theta, hotFraction, hotShare }) {
  const u = Math.random();
  const hot = Math.max(1, Math.floor(count * hotFraction));
  let x = 1 + u * count;
  if (kind === 'single_key') x = 1;
  if (kind === 'hotset') x = Math.random() < hotShare ? 1 + u * hot : 1 + hot + u * (count - hot);
  if (kind === 'zipf' || kind === 'latest') {
    // The continuous power law, which approximates Zipf's.
    const [low, high, power] = [0.5, count + 0.5, 1 - theta];
    x = 0.5 + (power === 0 ? low * (high / low) ** u : (low ** power + u * (high ** power - low ** power)) ** (1 / power));
  }
  const rank = Math.min(count, Math.max(1, Math.floor(x)));
  return kind === 'latest' ? count + 1 - rank : rank;
}

function uuid() {
  const digit = (c) => (c === 'x' ? Math.floor(Math.random() * 16) : 8 + Math.floor(Math.random() * 4)).toString(16);
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, digit);
}

export default function () {
  // Multiples of the golden ratio cover 0..1 evenly, so even a short step has the shares of the mix.
  let position = (exec.scenario.iterationInTest * 0.6180339887498949) % 1;
  let index = 0;
  while (index < PLAN.requests.length - 1 && (position -= PLAN.requests[index].share) >= 0) index++;
  const request = PLAN.requests[index];

  const values = { '{key}': request.keys && key(request.keys), '{id}': uuid() };
  const fill = (text) => text.replace(/\{key\}|\{id\}/g, (variable) => values[variable]);
  const headers = {};
  for (const [name, value] of Object.entries(request.headers)) headers[name] = fill(value);
  if (__ENV.AUTHORIZATION) headers.Authorization = __ENV.AUTHORIZATION;

  http.request(request.method, BASE_URL + fill(request.path), request.body === undefined ? null : fill(request.body), {
    headers,
    timeout: request.timeoutMs,
    responseCallback: expected[index],
    // The name keeps k6 from creating a time series for each key.
    tags: { workload: request.workload, name: `${request.method} ${request.path}` },
  });
}
