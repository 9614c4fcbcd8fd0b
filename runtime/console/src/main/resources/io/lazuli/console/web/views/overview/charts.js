/**
 * Requests, errors and latency of the whole cloud. The node keeps no history, so the tab collects it from its first overview on.
 */
import { subscribe } from '../../live.js';
import { chart, formatCompact, formatDuration, formatNumber, h, patch } from '../../ui/index.js';

/** The charts begin with the short window and widen as samples come. */
const MIN_WINDOW_MILLIS = 30_000;
const WINDOW_MILLIS = 180_000;
/** The line is broken where the stream was closed for longer. */
const GAP_MILLIS = 8000;

const samples = [];

subscribe('load', load => {
  if (!load.storage) return;
  const nowMillis = Date.now();
  if (samples.length > 0 && nowMillis - samples.at(-1).atMillis > GAP_MILLIS) samples.push({ atMillis: nowMillis - 1 });
  samples.push({ atMillis: nowMillis, storage: load.storage, web: load.web });
  while (samples[0].atMillis < nowMillis - WINDOW_MILLIS) samples.shift();
});

export const formatRate = rate => rate >= 10_000 ? formatCompact(rate) : formatNumber(rate, rate < 10 ? 1 : 0);

const sum = (storage, web) => storage === undefined ? undefined : storage + web;
const slowest = (...times) => times.every(time => time === undefined) ? undefined : Math.max(...times.map(time => time ?? 0));

const PANELS = [
  { title: 'Requests', unit: 'a second', figure: 'requestsPerSecond', format: formatRate, total: sum },
  { title: 'Server errors', unit: 'a second', figure: 'errorsPerSecond', format: formatRate, total: sum, alarming: true },
  { title: 'Latency', unit: '99th percentile', figure: 'p99Millis', format: formatDuration, total: slowest, kind: 'line' },
];

export const loadCharts = signal => h('div', { class: 'load-charts' }, PANELS.map(options => panel(options, signal)));

function panel({ title, unit, figure, format, total, alarming, kind }, signal) {
  const value = h('div', { class: 'load-value' });
  const plot = chart({ label: `${title}, ${unit}`, series: [{ label: 'Storage' }, { label: 'Web' }], format, kind, height: 120,
    signal });
  const update = () => {
    const endMillis = samples.at(-1)?.atMillis ?? Date.now();
    const startMillis = Math.min(samples[0]?.atMillis ?? endMillis, endMillis - MIN_WINDOW_MILLIS) - 1;
    const points = [{ atMillis: startMillis }, ...samples.length > 0 ? samples : [{ atMillis: endMillis }]];
    const [storage, web] = ['storage', 'web'].map(source => points.map(point => point[source]?.[figure] ?? null));
    plot.update([points.map(point => point.atMillis), storage, web]);
    const now = total(storage.at(-1) ?? undefined, web.at(-1) ?? undefined);
    patch(value, h('span', { class: ['stat-value', alarming && now > 0 && 'tone-bad'] }, format(now)),
      h('span', { class: 'stat-hint' }, unit));
  };
  update();
  subscribe('load', update, signal);
  return h('section', { class: 'card load-chart' }, h('h2', { class: 'stat-label' }, title), value, plot);
}
