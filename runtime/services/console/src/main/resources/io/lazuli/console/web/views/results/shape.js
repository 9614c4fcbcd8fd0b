// Which chart fits the columns of a result. No DOM. Cells stay texts; they become numbers only as lengths and positions.
import { readMoment, ZONES } from '../databases/moment.js';

const MAX_SERIES = 8;
const MAX_BARS = 30;
/** A series that is so many times smaller than another would be flat beside it, and gets a scale of its own. */
const MAX_RATIO_ON_ONE_SCALE = 20;
/** Beyond it, the span of an axis is no longer a finite number. */
const MAX_DRAWN = 1e300;

/**
 * Gives undefined, or one of these, with `notes` about what is not drawn:
 *   { kind: 'values', values: [{ label, cell, isNumber }] }
 *   { kind: 'lines', times: [{ millis, cell }], panels }
 *   { kind: 'bars', labels: [[cell]], panels }
 * A panel is a list of series that share a scale. A series is { label, cells, values }.
 */
export function chartOf({ columns, rows }) {
  const all = columns.map((column, at) => ({ ...column, at }));
  const [numbers, others] = [all.filter(isNumber), all.filter(column => !isNumber(column))];
  if (rows.length === 0 || all.length === 0) return undefined;
  if (rows.length === 1 && (all.length === 1 || others.length === 0 && all.length <= MAX_SERIES)) {
    const values = all.map(column => ({ label: column.name, cell: rows[0][column.at], isNumber: isNumber(column) }));
    return { kind: 'values', values, notes: [] };
  }
  if (numbers.length === 0 || all.length === 1) return undefined;
  // Among numbers alone the first is a year, an hour or the like.
  if (others.length === 0) return bars(rows, [all[0]], numbers.slice(1));
  const time = others.find(column => column.kind === 'time');
  const names = others.filter(column => column !== time);
  if (time && names.length === 0) return lines(rows, time, numbers);
  return time && names.length === 1 && numbers.length === 1 && linesByName(rows, time, names[0], numbers[0])
    || (others[0] === time ? undefined : bars(rows, others.filter(column => column.kind !== 'time'), numbers));
}

const isNumber = column => column.kind === 'number';

/** Null breaks a line. Undefined, for a time that a series has no row for, does not. */
const valueOf = cell => cell === undefined ? undefined
  : cell !== null && Math.abs(Number(cell)) <= MAX_DRAWN ? Number(cell) : null;

const seriesOf = (label, cells) => ({ label, cells, values: cells.map(valueOf) });

const columnSeries = (rows, numbers) =>
  numbers.slice(0, MAX_SERIES).map(({ name, at }) => seriesOf(name, rows.map(row => row[at])));

function panelsOf(series) {
  const sizes = series.map(({ values }) => values.reduce((most, value) => Math.max(most, Math.abs(value ?? 0)), 0))
    .filter(Boolean);
  return Math.max(...sizes) > MAX_RATIO_ON_ONE_SCALE * Math.min(...sizes) ? series.map(one => [one]) : [series];
}

const seriesNotes = (series, numbers) => [
  numbers.length > MAX_SERIES && `The chart has the first ${MAX_SERIES} columns of numbers.`,
  series.some(({ cells, values }) => cells.some((cell, i) => cell !== null && values[i] === null))
    && 'Values such as NaN and Infinity are not drawn.',
];

function bars(allRows, names, numbers) {
  const rows = allRows.slice(0, MAX_BARS);
  const series = columnSeries(rows, numbers);
  return {
    kind: 'bars', labels: rows.map(row => names.map(({ at }) => row[at])), panels: panelsOf(series),
    notes: [allRows.length > MAX_BARS && `The chart has the first ${MAX_BARS} rows.`, ...seriesNotes(series, numbers)]
      .filter(Boolean),
  };
}

/** A time without a zone is placed as if it were UTC, so that the axis reads as the table does. */
const inOrderOfTime = (rows, { at }) => rows
  .map(row => ({ row, cell: row[at], millis: readMoment((row[at] ?? '').replace(/^[\d-]+$/, '$& 00:00'), ZONES.utc).millis }))
  .filter(({ millis }) => millis !== undefined).sort((a, b) => a.millis - b.millis);

const linesOf = (times, panels, leftOut, numbers) => times.length === 0 ? undefined : {
  kind: 'lines', times: times.map(({ millis, cell }) => ({ millis, cell })), panels,
  notes: [leftOut && 'Rows without a time in the years 1 to 9999 are not drawn.', ...seriesNotes(panels.flat(), numbers)]
    .filter(Boolean),
};

function lines(rows, time, numbers) {
  const timed = inOrderOfTime(rows, time);
  return linesOf(timed, panelsOf(columnSeries(timed.map(({ row }) => row), numbers)), timed.length < rows.length, numbers);
}

/** A line for each name, as of `group by day, country`. Undefined if the rows are not of that form. */
function linesByName(rows, time, name, number) {
  const timed = inOrderOfTime(rows, time);
  const groups = [...Map.groupBy(timed, ({ row }) => row[name.at])]
    .map(([label, points]) => ({ label, cells: new Map(points.map(({ millis, row }) => [millis, row[number.at]])) }));
  const points = groups.reduce((sum, { cells }) => sum + cells.size, 0);
  if (groups.length > MAX_SERIES || points < timed.length || points === groups.length) return undefined;
  const times = timed.filter(({ millis }, i) => millis !== timed[i - 1]?.millis);
  const series = groups.map(({ label, cells }) =>
    seriesOf(label === null ? '(no value)' : label || '(empty)', times.map(({ millis }) => cells.get(millis))));
  return linesOf(times, [series], timed.length < rows.length, [number]);
}

/** 1234567.125 is 1,234,567.125. Nothing is rounded. */
export const withGroups = cell => cell.replace(/^-?\d{4,}(?=$|\.\d+$)/, whole => {
  const digits = whole.replace('-', '');
  const first = digits.length % 3 || 3;
  return whole.slice(0, whole.length - digits.length + first) + digits.slice(first).replace(/\d{3}/g, ',$&');
});
