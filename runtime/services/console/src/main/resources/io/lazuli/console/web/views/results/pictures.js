/** Draws what `chartOf` has chosen. */
import { chart, h, userText, WHOLE_STEPS } from '../../ui/index.js';
import { cellContent, labelText } from './cells.js';
import { withGroups } from './shape.js';

const [compact, scientific] = ['compact', 'scientific']
  .map(notation => new Intl.NumberFormat('en', { notation, maximumSignificantDigits: 4 }));

const axisText = value => {
  const size = Math.abs(value);
  return (size >= 1e15 || size > 0 && size < 1e-4 ? scientific : compact).format(value);
};

export function picture(shape, label, signal) {
  const series = shape.panels?.flat();
  const colorOf = one => `--series-${series.indexOf(one) + 1}`;
  const panels = draw => h('div', { class: 'panels' }, shape.panels.map(panel => draw(shape, panel, { label, colorOf, signal })));
  return [
    shape.kind === 'values' ? largeValues(shape.values) : panels(shape.kind === 'lines' ? lines : bars),
    shape.notes.length > 0 && h('p', { class: 'muted small' }, shape.notes.join(' ')),
  ];
}

/** The longest decides the size of all. */
function largeValues(values) {
  const texts = values.map(({ cell, isNumber }) => isNumber && cell !== null ? withGroups(cell) : cell);
  return h('dl', { class: 'large-values', style: { '--characters': Math.max(5, ...texts.map(text => text?.length ?? 0)) } },
    values.map(({ label, isNumber }, i) => h('div', h('dt', userText(label === '?column?' ? 'Value' : label)),
      h('dd', texts[i] === '' ? labelText('') : cellContent(texts[i], { name: label, kind: isNumber ? 'number' : 'text' })))));
}

const cellText = cell => cell === undefined ? '–' : cell === null ? 'NULL' : withGroups(cell);

const lines = ({ times, panels }, panel, { label, colorOf, signal }) => chart({
  label, signal, kind: 'line', utc: true, dated: true, height: panels.length > 1 ? 180 : 240, format: axisText,
  steps: panel.every(({ values }) => values.every(value => Number.isInteger(value ?? 0))) ? WHOLE_STEPS : undefined,
  series: panel.map(one => ({ label: one.label, color: colorOf(one), textAt: at => cellText(one.cells[at]) })),
  data: [times.map(({ millis }) => millis), ...panel.map(({ values }) => values)], formatX: (_, at) => times[at].cell,
});

/** Bars lie, so that names have room. They are text and boxes, which a screen reader reads as a list. */
function bars({ labels }, panel, { label, colorOf }) {
  const values = panel.flatMap(one => one.values).map(value => value ?? 0);
  const [low, high] = [Math.min(0, ...values), Math.max(0, ...values)];
  const percent = length => `${length / (high - low || 1) * 100}%`;
  const bar = (one, at) => [
    h('div', { class: 'bar-track', style: { '--zero': percent(-low) } }, Boolean(one.values[at]) && h('i', {
      class: one.values[at] < 0 && 'negative',
      style: { width: percent(Math.abs(one.values[at])), background: `var(${colorOf(one)})` },
    })),
    h('div', { class: 'bar-value' }, panel.length > 1 && h('span', { class: 'sr-only' }, `${one.label} `),
      one.cells[at] === null ? labelText(null) : withGroups(one.cells[at])),
  ];
  return h('figure', { class: 'chart' },
    h('ul', { class: 'bars', 'aria-label': `${label}: ${panel.map(one => one.label).join(', ')}` }, labels.map((cells, at) =>
      h('li', h('div', { class: 'bar-label', title: cells.join(' · '), style: { gridRow: `span ${panel.length}` } },
        cells.map((cell, i) => [i > 0 && ' · ', labelText(cell)])), panel.map(one => bar(one, at))))),
    h('figcaption', { class: 'chart-legend' },
      panel.map(one => h('span', h('i', { style: { background: `var(${colorOf(one)})` } }), userText(one.label)))));
}
