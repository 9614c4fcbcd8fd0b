// The time axis of a timeline. Long waits are folded, so that they leave room for the bars of the work.

/** Of a wait in which no step, child or call runs. */
const MIN_IDLE_MILLIS = 1000;
/** A time in which one runs is folded only if it has both this length and so many times that of the usual bar. */
const MIN_BUSY_MILLIS = 60_000;
const MIN_BUSY_RATIO = 20;
/** Of the axis, for all folds together. */
const FOLDS_SHARE = 0.25;
/** Where there are only waits, none is drawn longer than so many times the shortest. */
const MAX_WAIT_RATIO = 4;

/**
 * `spans` are `{ from, to, busy }` in milliseconds, and not empty. Gives `at(millis)`, from 0 to 1 for each end of a span, and
 * the `folds` as `{ from, to }`.
 */
export function timeScale(spans) {
  const steps = new Map();
  for (const { from, to, busy } of spans) {
    steps.set(from, (steps.get(from) ?? 0) + (busy ? 1 : 0));
    steps.set(to, (steps.get(to) ?? 0) - (busy ? 1 : 0));
  }
  const times = [...steps.keys()].sort((a, b) => a - b);
  const lengths = spans.filter(span => span.busy).map(span => span.to - span.from).sort((a, b) => a - b);
  const minBusyMillis = Math.max(MIN_BUSY_MILLIS, MIN_BUSY_RATIO * (lengths[(lengths.length - 1) >> 1] ?? 0));
  let running = 0;
  const parts = times.slice(1).map((to, index) => {
    const from = times[index];
    running += steps.get(from);
    return { from, to, long: to - from >= (running > 0 ? minBusyMillis : MIN_IDLE_MILLIS) };
  });
  const long = parts.filter(part => part.long);
  const workMillis = parts.reduce((sum, part) => sum + (part.long ? 0 : part.to - part.from), 0);
  const waitMillis = times.at(-1) - times[0] - workMillis;
  const foldMillis = lengths.length === 0 || workMillis === 0 ? MAX_WAIT_RATIO * Math.min(...long.map(({ from, to }) => to - from))
    : waitMillis > workMillis ? workMillis * FOLDS_SHARE / (1 - FOLDS_SHARE) / long.length : Infinity;
  const places = new Map([[times[0], 0]]);
  parts.forEach(({ from, to, long: folded }) =>
    places.set(to, places.get(from) + Math.min(to - from, folded ? foldMillis : Infinity)));
  const whole = places.get(times.at(-1)) || 1;
  return { at: millis => places.get(millis) / whole, folds: long.filter(({ from, to }) => to - from > foldMillis) };
}
