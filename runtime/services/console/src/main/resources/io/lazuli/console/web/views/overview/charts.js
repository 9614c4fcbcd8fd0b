/**
 * The load of the whole cloud. The large figures are live. The charts show the past that the cloud keeps, or with "Live" what the
 * tab has collected since its first overview.
 */
import { subscribe } from '../../live.js';
import { chart, formatCompact, formatDuration, formatNumber, h, patch } from '../../ui/index.js';
import { columns, FIGURES, followPast, pastChart, RANGES } from '../charts/past.js';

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

const LIVE = 'live';
const PANELS = [
  { ...FIGURES.requests, formatNow: formatRate, total: sum },
  { ...FIGURES.errors, formatNow: formatRate, total: sum, alarming: true },
  { ...FIGURES.latency, formatNow: formatDuration, total: slowest },
];
const ofStorage = past => past.storage;
const ofRoles = past => past.deployments;
const ofNodes = past => past.nodes;

export function loadCharts(view) {
  const { signal } = view;
  const source = followPast(view, '/charts', { main: ofRoles, ranges: [{ value: LIVE, label: 'Live' }, ...RANGES] });
  const draw = (figure, ...lines) => pastChart(source, figure, lines, { of: 'the cloud', signal, className: 'card' });
  const roles = { label: 'Roles', points: ofRoles };
  const kept = h('div', { class: 'past-charts' },
    draw(FIGURES.instances, { label: 'Mean', points: ofRoles }, { label: 'Peak', points: ofRoles, field: 'peakInstances' }),
    draw(FIGURES.cpu, roles, { label: 'Nodes', points: ofNodes }),
    draw(FIGURES.memory, roles, { label: "Nodes' heap", points: ofNodes }),
    draw(FIGURES.queue, { label: 'Mean', points: ofRoles }, { label: 'Peak', points: ofRoles, field: 'peakQueueLength' }));
  source.watch(() => { kept.hidden = source.range === LIVE; });
  return h('div', { class: 'stack' },
    h('div', { class: 'toolbar' }, source.choice, source.note),
    h('div', { class: 'load-charts' }, PANELS.map(options => panel(options, source, signal))), kept);
}

function panel({ title, unit, field, format, formatNow, total, alarming, kind }, source, signal) {
  const value = h('div', { class: 'load-value' });
  const plot = chart({ label: `${title}, ${unit}`, series: [{ label: 'Storage' }, { label: 'Web' }], format, kind, height: 120,
    legend: 'latest', signal });
  const lines = [ofStorage, ofRoles].map(points => ({ points, field }));
  source.watch(() => source.range === LIVE || plot.update(columns(source.past, lines)));
  const update = () => {
    const endMillis = samples.at(-1)?.atMillis ?? Date.now();
    const startMillis = Math.min(samples[0]?.atMillis ?? endMillis, endMillis - MIN_WINDOW_MILLIS) - 1;
    const points = [{ atMillis: startMillis }, ...samples.length > 0 ? samples : [{ atMillis: endMillis }]];
    const [storage, web] = ['storage', 'web'].map(part => points.map(point => point[part]?.[field] ?? null));
    if (source.range === LIVE) plot.update([points.map(point => point.atMillis), storage, web]);
    const now = total(storage.at(-1) ?? undefined, web.at(-1) ?? undefined);
    patch(value, h('span', { class: ['stat-value', alarming && now > 0 && 'tone-bad'] }, formatNow(now)),
      h('span', { class: 'stat-hint' }, `${unit}, now`));
  };
  source.watch(update);
  subscribe('load', update, signal);
  return h('section', { class: 'card load-chart' }, h('h2', { class: 'stat-label' }, title), value, plot);
}
