/** The rows of a result, a page at a time. */
import { button, formatNumber, h, patch, table, userText } from '../../ui/index.js';
import { cellContent } from './cells.js';

/** A table with hundreds of columns gets fewer rows on a page. */
const MAX_CELLS = 5000;

export const rowsOnAPage = (most, columns) => Math.max(1, Math.min(most, Math.floor(MAX_CELLS / columns)));

/** A `table` of rows of SQL. `rowAt(index)` gives a row that is shown now. `heading` may wrap the title of a column. */
export function gridOf({ label, columns, rowAt, heading = (column, title) => title }) {
  const element = table({
    label, scroll: true, empty: h('p', { class: 'no-rows' }, 'No rows'),
    columns: columns.map((column, at) => ({
      title: heading(column, [h('span', { class: 'column-name' }, userText(column.name)), ' ',
        h('span', { class: 'type-name' }, shortType(column.type))]),
      align: column.kind === 'number' ? 'right' : undefined,
      cell: (row, index) => cellContent(row[at], column, () => rowAt(index)[at]),
    })),
  });
  element.classList.add('sql-grid');
  return element;
}

const shortType = type => type.replace(' without time zone', '').replace(/^(time(?:stamp)?)(.*) with time zone/, '$1tz$2')
  .replace('character varying', 'varchar');

/** `element.update(rows)` keeps the page, the place of the scroll bar and the focus. */
export function resultGrid({ label, columns, pageRows }) {
  const size = rowsOnAPage(pageRows, columns.length);
  let [rows, page] = [[], 0];
  const grid = gridOf({ label, columns, rowAt: index => rows[page * size + index] });
  const summary = h('span', { class: 'muted small', role: 'status' });
  const turn = (text, step) => button(text, {
    small: true,
    onclick() {
      page += step;
      element.update(rows);
      if (element.getBoundingClientRect().top < 0) element.scrollIntoView();
    },
  });
  const [previous, next] = [turn('Previous', -1), turn('Next', 1)];
  const foot = h('div', { class: 'pager' }, summary, h('div', { class: 'row' }, previous, next));
  const element = h('div', { class: 'result-grid' }, grid, foot);
  element.update = all => {
    rows = all;
    const pages = Math.max(1, Math.ceil(rows.length / size));
    page = Math.max(0, Math.min(page, pages - 1));
    const shown = rows.slice(page * size, (page + 1) * size);
    grid.update(shown);
    patch(summary,
      `${formatNumber(page * size + 1)} to ${formatNumber(page * size + shown.length)} of ${formatNumber(rows.length)}`);
    // A disabled button would lose the focus.
    [previous.ariaDisabled, next.ariaDisabled] = [page === 0, page === pages - 1];
    foot.hidden = pages === 1;
  };
  return element;
}
