import { hrefWith } from '../links.js';
import { button } from './button.js';
import { h, patch, rememberFocus } from './dom.js';
import { emptyState } from './states.js';

const MAX_REMEMBERED_PAGES = 1000;

/**
 * table({ label, columns: [{ title, cell: row => content, align: 'right', class, hideOnPhone }], rows, key: row => id, empty }).
 * A column with `actions: true` holds buttons; its title is only read out. On a phone each row becomes a block of named values,
 * unless `scroll` is set, for grids of data. `empty` is shown when there are no rows.
 * `element.update(rows)` changes only cells that look different (see `patch`), so focus and selected text stay.
 * With `onselect: rows => {}` rows have check boxes, named by `rowLabel(row)` or the key; `element.selected()` gives the
 * checked rows.
 */
export function table({ label, columns, rows = [], key = (row, index) => index, empty, scroll, onselect, rowLabel = key }) {
  const classes = column => [column.align === 'right' && 'num', column.actions && 'actions',
    column.hideOnPhone && 'hide-on-phone',
    column === columns[0] && 'lead', column.class];
  let shown = new Map();
  const selected = () => [...shown.values()].filter(line => line.box?.checked).map(line => line.row);
  const selectionChanged = () => {
    const chosen = selected();
    all.checked = chosen.length > 0 && chosen.length === shown.size;
    all.indeterminate = chosen.length > 0 && !all.checked;
    onselect(chosen);
  };
  const all = onselect && checkbox('Select all', () => {
    shown.forEach(line => { line.box.checked = all.checked; });
    selectionChanged();
  });
  const body = h('tbody');
  const grid = h('div', { class: 'table-scroll', ...scroll && { tabindex: 0, role: 'group', 'aria-label': label } },
    h('table', { 'aria-label': label }, h('thead', h('tr', all && h('th', { class: 'select' }, all), columns.map(column =>
      h('th', { scope: 'col', class: classes(column) },
        column.actions ? h('span', { class: 'sr-only' }, column.title ?? 'Actions')
        : column.title)))), body));
  const nothing = h('div', typeof empty === 'object' ? empty : emptyState({ title: empty ?? 'Nothing here yet' }));
  const element = h('div', { class: ['table', !scroll && 'stacking', onselect && 'selectable'] }, grid, nothing);

  function newLine(row, index) {
    const box = onselect && checkbox(`Select ${rowLabel(row, index)}`, selectionChanged);
    const cells = columns.map(column =>
      h('td', { class: classes(column), 'data-label': typeof column.title === 'string' ? column.title : null }));
    return { box, cells, tr: h('tr', box && h('td', { class: 'select' }, box), cells) };
  }

  element.selected = selected;
  element.update = newRows => {
    const restoreFocus = rememberFocus(body);
    const selectedBefore = selected().length;
    const before = shown;
    shown = new Map();
    newRows.forEach((row, index) => {
      const id = shown.has(key(row, index)) ? Symbol('repeated key') : key(row, index);
      const line = Object.assign(before.get(id) ?? newLine(row, index), { row });
      columns.forEach((column, i) => patch(line.cells[i], column.cell(row, index)));
      shown.set(id, line);
    });
    before.forEach((line, id) => shown.has(id) || line.tr.remove());
    let next = body.firstChild;
    for (const { tr } of shown.values()) {
      if (tr === next) next = tr.nextSibling;
      else body.insertBefore(tr, next);
    }
    grid.hidden = shown.size === 0;
    nothing.hidden = shown.size > 0;
    if (!body.contains(document.activeElement)) restoreFocus(body);
    if (selectedBefore > 0) selectionChanged();
  };
  element.update(rows);
  return element;
}

const checkbox = (label, onchange) => h('input', { type: 'checkbox', 'aria-label': label, onchange });

/** For the link of a page, the link of the one before. A marker leads only forwards. */
const pageBefore = new Map();

/**
 * Links to the first, previous and next page of a list. The position is `view.query[param]`; `next` is the marker that the list
 * gave, if it has more. Join a marker of several parts into one string. When a filter changes, set `param` to null.
 */
export function pager(view, { next, summary, param = 'marker' }) {
  const current = hrefWith({});
  const first = hrefWith({ [param]: null });
  const following = next && hrefWith({ [param]: next });
  if (following) pageBefore.set(following, current);
  if (pageBefore.size > MAX_REMEMBERED_PAGES) pageBefore.delete(pageBefore.keys().next().value);
  const later = Boolean(view.query[param]);
  const toStartOfList = event => {
    const list = event.currentTarget.closest('.pager').parentElement;
    if (list.getBoundingClientRect().top < 0) list.scrollIntoView();
  };
  const link = (label, href) => button(label, { small: true, ...href ? { href, onclick: toStartOfList } : { disabled: true } });
  return h('div', { class: 'pager', hidden: !later && !next && !summary }, h('span', { class: 'muted small' }, summary),
    (later || Boolean(next)) && h('nav', { class: 'row', 'aria-label': 'Pages' },
      link('First', later && first), link('Previous', later && pageBefore.get(current)), link('Next', following)));
}
