import { h, loadStyles, patch } from './dom.js';
import { formatCompact, formatTime } from './format.js';

const SERIES_COLORS = 8;
const AXIS_FONT = '11px system-ui, sans-serif';
/** By the least distance of two ticks in seconds. The rest of a row tells uPlot to add no second line. */
const TIME_LABELS = [[86_400, '{MMM} {D}'], [60, '{HH}:{mm}'], [0.001, '{HH}:{mm}:{ss}']]
  .map(row => [...row, ...Array(6).fill(null), 1]);
/** The same for any length of time. After the label come what is added where the year, the month or the day changes. */
const DATED_LABELS = [
  [365 * 86_400, '{YYYY}', null, null, null], [28 * 86_400, '{MMM}', '\n{YYYY}', null, null],
  [86_400, '{MMM} {D}', '\n{YYYY}', null, null],
  ...[[60, '{HH}:{mm}'], [1, '{HH}:{mm}:{ss}'], [0.001, '{HH}:{mm}:{ss}.{fff}']]
    .map(row => [...row, '\n{MMM} {D}', null, '\n{MMM} {D}']),
].map(row => [...row, null, null, null, 1]);
/** 1, 2 and 5 times the powers of ten. Steps of 2.5 would be rounded in the labels. */
const VALUE_STEPS = Array.from({ length: 32 }, (_, i) => [1, 2, 5].map(digit => Number(`${digit}e${i - 12}`))).flat();
export const WHOLE_STEPS = VALUE_STEPS.filter(step => step >= 1);
export const BYTE_STEPS = Array.from({ length: 50 }, (_, power) => 2 ** power);
let library;

const loadLibrary = () => library ??= Promise.all([import('/console/lib/uplot/uPlot.esm.js'),
  loadStyles('/console/lib/uplot/uPlot.min.css')]).then(([module]) => module.default);

/** A canvas knows no variables, so the browser resolves the colour on an element. */
function resolveColor(name, alpha = 1) {
  const probe = document.body.appendChild(h('span', { style: { color: `var(${name})` } }));
  const [red, green, blue] = getComputedStyle(probe).color.match(/[\d.]+/g);
  probe.remove();
  return `rgba(${red}, ${green}, ${blue}, ${alpha})`;
}

/** A value between two gaps makes no line, so it is drawn as a dot. */
function loneValues(plot, series) {
  const values = plot.data[series];
  const lone = [...values.keys()].filter(at => values[at] !== null && (values[at - 1] ?? values[at + 1] ?? null) === null);
  return lone.length > 0 ? lone : null;
}

/**
 * A chart over time: chart({ label, series: [{ label, color: '--bad' }], data: [timesMillis, values, ...], format, signal }).
 * `kind` is 'area', 'line' or 'bars' (stacked). `format` writes a value, `formatX` a time; `max` fixes the top; `utc` is for days
 * of bills. A value may be null, which breaks the line; with `legend: 'latest'` the legend skips nulls at the end.
 * `steps` are the distances that the value axis may have. `element.update(data)` shows new data.
 * `dated` adds days and years to the time axis. A series with `textAt(index)` writes its own values, as with all digits.
 * It follows its width and the theme until `signal` aborts.
 */
export function chart({
  label, series, data, kind = 'area', format = formatCompact, formatX = millis => formatTime(millis), height = 180,
  max, utc, dated, signal, legend: legendShows, steps = VALUE_STEPS,
}) {
  const colors = series.map((one, i) => one.color ?? `--series-${i % SERIES_COLORS + 1}`);
  const canvas = h('div', { class: 'chart-canvas', role: 'img', style: { height: `${height}px` } });
  const legend = h('figcaption', { class: 'chart-legend' });
  const element = h('figure', { class: 'chart' }, canvas, legend);
  const bars = kind === 'bars';
  // Stacked bars are drawn as running sums, the tallest first.
  const order = bars ? [...series.keys()].reverse() : [...series.keys()];
  let current;
  let plot;

  const plotted = () => [current[0].map(millis => millis / 1000), ...order.map(i => bars
    ? current[0].map((_, at) => current.slice(1, i + 2).reduce((sum, values) => sum + (values[at] ?? 0), 0)) : current[i + 1])];

  function showLegend(pointedAt) {
    const isKnown = (_, at) => current.slice(1).some(values => values[at] !== null);
    const at = pointedAt ?? (bars ? -1 : legendShows === 'latest' ? current[0].findLastIndex(isKnown) : current[0].length - 1);
    const entries = series.map((one, i) =>
      h('span', h('i', { style: { background: `var(${colors[i]})` } }), one.label, at >= 0 && h('b', show(i, at))));
    patch(legend, entries, Number.isInteger(pointedAt) && h('span', { class: 'chart-time' }, formatX(current[0][at], at)));
  }

  const show = (i, at) => series[i].textAt?.(at) ?? ((current[i + 1][at] ?? null) === null ? '–' : format(current[i + 1][at]));

  function describe(one, i) {
    const values = current[i + 1].filter(value => value !== null && value !== undefined);
    return values.length === 0 ? `${one.label}: no data.`
      : `${one.label}: latest ${format(values.at(-1))}, highest ${format(values.reduce((a, b) => Math.max(a, b)))}.`;
  }

  /** Leaves room for half a bar at each end. */
  function paddedRange() {
    const step = current[0].length > 1 ? (current[0][1] - current[0][0]) / 1000 : 86_400;
    return current[0].length === 0 ? [null, null] : [current[0][0] / 1000 - step / 2, current[0].at(-1) / 1000 + step / 2];
  }

  const valueRange = (_, low, high) => [Math.min(0, low * 1.1), max ?? (Math.max(0, high * 1.1) || (low < 0 ? 0 : 1))];

  function options(Plot) {
    const axis = { stroke: resolveColor('--muted'), font: AXIS_FONT, ticks: { show: false } };
    return {
      width: canvas.clientWidth, height, legend: { show: false }, padding: [10, 18, 0, 0],
      cursor: { y: false, drag: { x: false, y: false }, points: bars ? { show: false } : {} },
      ...utc && { tzDate: seconds => Plot.tzDate(new Date(seconds * 1000), 'Etc/UTC') },
      scales: { x: bars ? { range: paddedRange } : {}, y: { range: valueRange } },
      axes: [{ ...axis, grid: { show: false }, size: dated ? 40 : 26, space: 80, values: dated ? DATED_LABELS : TIME_LABELS }, {
        ...axis, grid: { stroke: resolveColor('--border'), width: 1 }, space: 30, incrs: steps,
        values: (_, ticks) => ticks.map(tick => format(tick)),
        size: (_, texts) => 14 + 6.5 * Math.max(2, ...(texts ?? []).map(text => String(text).length)),
      }],
      series: [{}, ...order.map(i => ({
        stroke: resolveColor(colors[i]), width: bars ? 0 : 1.75,
        points: bars ? { show: false } : { show: false, filter: loneValues, size: 4, fill: resolveColor(colors[i]) },
        fill: kind === 'line' ? undefined : resolveColor(colors[i], bars ? 1 : 0.1),
        ...bars && { paths: Plot.paths.bars({ size: [0.7, 40] }) },
      }))],
      hooks: { setCursor: [({ cursor }) => showLegend(cursor.idx)] },
    };
  }

  async function draw() {
    const Plot = await loadLibrary().catch(() => { canvas.textContent = 'The chart could not be loaded.'; });
    if (!Plot || signal?.aborted || canvas.clientWidth === 0) return;
    plot?.destroy();
    plot = new Plot(options(Plot), plotted(), canvas);
  }

  element.update = newData => {
    current = newData;
    canvas.setAttribute('aria-label', `${label}. ${series.map(describe).join(' ')}`);
    showLegend();
    plot?.setData(plotted());
  };
  element.update(data ?? [[], ...series.map(() => [])]);
  const observer = new ResizeObserver(() => plot ? plot.setSize({ width: canvas.clientWidth, height }) : draw());
  observer.observe(canvas);
  addEventListener('lazuli:theme', draw, { signal });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', draw, { signal });
  signal?.addEventListener('abort', () => {
    observer.disconnect();
    plot?.destroy();
  });
  return element;
}
