/** The past that the cloud keeps: the choice of a range, its reading, and charts of it. */
import { api } from '../../api.js';
import { poll } from '../../live.js';
import {
  BYTE_STEPS, chart, formatBytes, formatCompact, formatDuration, formatNumber, h, loadStyles, patch, segmented, sentence, WHOLE_STEPS,
} from '../../ui/index.js';

await loadStyles(new URL('charts.css', import.meta.url));

const POLL_MILLIS = 30_000;
export const RANGES = [{ value: 'hour', label: 'Hour' }, { value: 'day', label: 'Day' }, { value: 'month', label: 'Month' }];

const small = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 });
const formatAmount = value => value >= 10_000 ? formatCompact(value) : value < 1 ? small.format(value)
  : formatNumber(value, value < 10 ? 1 : 0);

/** What can be drawn. `field` is that of a point of the API. */
export const FIGURES = {
  requests: { title: 'Requests', unit: 'a second', field: 'requestsPerSecond', format: formatAmount },
  errors: { title: 'Server errors', unit: 'a second', field: 'errorsPerSecond', format: formatAmount },
  latency: { title: 'Latency', unit: '99th percentile', field: 'p99Millis', format: formatDuration, kind: 'line' },
  instances: { title: 'Ready instances', unit: '', field: 'instances', format: formatAmount, steps: WHOLE_STEPS },
  cpu: {
    title: 'CPU', unit: 'in cores', field: 'cpuMillicores', format: value => formatAmount(value / 1000), steps: WHOLE_STEPS,
  },
  memory: { title: 'Memory', unit: '', field: 'memoryBytes', format: formatBytes, steps: BYTE_STEPS },
  queue: { title: 'Queue length', unit: '', field: 'queueLength', format: formatAmount, steps: WHOLE_STEPS },
};

/**
 * Reads the past at `path` for the range in the address, again and again. Gives { choice, note, range, past, watch }: the
 * buttons, a line that says why charts are empty, the range, and the last answer. `watch(draw, signal)` calls `draw` now and
 * after each change. A range that is not one of RANGES is not read.
 * `main(past)` gives the points that tell whether anything is recorded.
 */
export function followPast(view, path, { main, ranges = RANGES }) {
  const watchers = new Set();
  const source = {
    range: ranges.find(({ value }) => value === view.query.range)?.value ?? RANGES[0].value,
    note: h('span', { class: 'muted small past-note' }),
    watch(draw, signal) {
      watchers.add(draw);
      signal?.addEventListener('abort', () => watchers.delete(draw));
      draw();
    },
  };

  function show(past, note) {
    source.past = past;
    patch(source.note, note);
    watchers.forEach(draw => draw());
  }

  async function read() {
    const { range } = source;
    if (!RANGES.some(({ value }) => value === range)) return;
    try {
      const past = await api.get(path, { query: { range, project: null }, signal: view.signal });
      if (range !== source.range) return;
      show(past, past.notRecorded ? sentence(past.notRecorded)
        : main(past).length === 0 && 'Nothing is recorded yet. The first figures come within two minutes.');
    } catch (error) {
      if (range === source.range && !view.signal.aborted) show(source.past, `The past cannot be read: ${error.message}`);
    }
  }

  const polling = poll(read, { signal: view.signal, everyMillis: POLL_MILLIS });
  source.choice = segmented('Range of the charts', ranges, source.range, range => {
    source.range = range;
    view.replaceQuery({ range: range === RANGES[0].value ? null : range });
    show(undefined);
    void polling.then(readNow => readNow());
  });
  return source;
}

/** The data of a chart. Each line is { points(past), field }. A step without a point is null, so that it stays a gap. */
export function columns(past, lines) {
  if (!past) return [[], ...lines.map(() => [])];
  const steps = (past.toMillis - past.fromMillis) / past.stepMillis;
  const times = Array.from({ length: steps }, (_, i) => past.fromMillis + i * past.stepMillis);
  return [times, ...lines.map(({ points, field }) => {
    const values = new Map((points(past) ?? []).map(point => [point.atMillis, point[field]]));
    return times.map(time => values.get(time) ?? null);
  })];
}

/** A titled chart of one of FIGURES. Each line is { label, points(past) }, and may have a `field` or `color` of its own. */
export function pastChart(source, figure, lines, { of, signal, className }) {
  const { title, unit, field, format, kind, steps } = figure;
  const plot = chart({
    label: `${title} of ${of}${unit && `, ${unit}`}`, series: lines, format, kind, steps, legend: 'latest', height: 120, signal,
  });
  source.watch(() => plot.update(columns(source.past, lines.map(line => ({ field, ...line })))), signal);
  return h('div', { class: ['past-chart', className] },
    h('div', { class: 'stat-label' }, `${title} ${unit}`), plot);
}
