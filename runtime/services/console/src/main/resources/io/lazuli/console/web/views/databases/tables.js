/** The tables of a database, and the rows and columns of one. */
import { api, path } from '../../api.js';
import { href, hrefWith, navigate } from '../../links.js';
import {
  badge, button, card, emptyState, filterField, formatBytes, formatNumber, h, icon, loaded, pageHeader, pager, tabs, userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { gridOf, rowsOnAPage } from '../results/grid.js';
import { cutOffNotice, sourceText } from '../results/result.js';
import { openTab } from './header.js';
import { databaseHref } from './parts.js';
import { proposeSql } from './sql.js';

const PAGE_ROWS = 100;

const fullName = ({ schema, name }) => schema === 'public' ? name : `${schema}.${name}`;
const quoted = name => `"${name.replaceAll('"', '""')}"`;
const withComment = (content, comment) => [content, comment && h('div', { class: 'muted small' }, userText(comment))]
  .filter(Boolean);

export async function showTables(view) {
  const { signal, params: { name } } = view;
  await openTab(view, 'tables');
  view.root.append(loaded(async () => {
    const { tables, cutOff } = await api.get(path`/databases/${name}/tables`, { signal });
    return [cutOffNotice(cutOff), tables.length > 0 ? tableList(view, tables) : card({ flush: true }, emptyState({
      icon: 'table', title: 'No tables yet',
      text: ['Create them with your program or ', h('code', `lazuli database shell ${name}`), '. The console only reads.'],
    }))];
  }));
}

function tableList(view, tables) {
  const matching = () => tables.filter(one => fullName(one).toLowerCase().includes((view.query.filter ?? '').toLowerCase()));
  const link = one => href(['databases', view.params.name, 'tables', one.schema, one.name]);
  const list = pagedTable(view, {
    label: 'Tables', key: link, rows: matching(), empty: 'No table has this in its name',
    columns: [
      { title: 'Name', cell: one => withComment(h('a', { href: link(one) }, userText(fullName(one))), one.comment) },
      { title: 'Kind', cell: ({ kind }) => kind },
      { title: 'Rows, about', align: 'right', cell: ({ estimatedRows: rows }) => formatNumber(rows < 0 ? null : rows) },
      { title: 'Size', align: 'right', cell: ({ sizeBytes }) => formatBytes(sizeBytes || null) },
    ],
  });
  return card({ flush: true }, h('div', { class: 'toolbar' }, filterField({
    label: 'Filter tables', value: view.query.filter,
    onchange(filter) {
      view.replaceQuery({ filter, page: null });
      list.update(matching());
    },
  })), list);
}

export async function showTable(view) {
  const { signal, params: { name, schema, table: tableName } } = view;
  const tab = view.query.tab === 'columns' ? 'columns' : 'rows';
  const title = fullName({ schema, name: tableName });
  const read = (part, query) =>
    api.get(path`/databases/${name}/${part}`, { query: { schema, table: tableName, ...query }, signal });
  const { columns } = await read('columns');
  view.root.append(
    pageHeader({
      title, crumbs: [{ label: 'Databases', href: href(['databases']) }, { label: name, href: databaseHref(name) },
        { label: 'Tables', href: href(['databases', name, 'tables']) }],
      actions: button('Query', {
        icon: 'play',
        onclick() {
          proposeSql(name, `select *\nfrom ${quoted(schema)}.${quoted(tableName)}\nlimit 100`);
          navigate(href(['databases', name, 'sql']));
        },
      }),
    }),
    tabs([{ id: 'rows', label: 'Rows' }, { id: 'columns', label: 'Columns', count: columns.length }], tab));
  view.root.append(tab === 'columns' ? columnList(view, columns) : await rowList(view, title, columns.length, read));
}

async function rowList(view, label, width, read) {
  const { orderBy, descending } = view.query;
  const offset = Math.max(0, parseInt(view.query.offset, 10) || 0);
  const { result, nextOffset } = await read('rows', { orderBy, descending, offset, limit: rowsOnAPage(PAGE_ROWS, width) });
  const sortLink = (column, title) => {
    const order = column.name !== orderBy ? '' : descending ? 'descending' : 'ascending';
    return h('a', {
      class: ['sort', order], title: 'Sort by this column',
      href: hrefWith({ orderBy: column.name, descending: order === 'ascending' || null, offset: null }),
    }, title, order && [icon('down'), h('span', { class: 'sr-only' }, `, sorted ${order}`)]);
  };
  const grid = gridOf({ label, columns: result.columns, rowAt: index => result.rows[index], heading: sortLink });
  grid.update(result.rows);
  const range = result.rows.length > 0 ? `${formatNumber(offset + 1)} to ${formatNumber(offset + result.rows.length)}, in ` : '';
  return h('div', { class: 'stack' }, cutOffNotice(result.cutOff), card({ flush: true }, grid,
    pager(view, { param: 'offset', next: nextOffset ? String(nextOffset) : undefined, summary: range + sourceText(result) })));
}

const columnList = (view, columns) => card({ flush: true }, pagedTable(view, {
  label: 'Columns', rows: columns, key: ({ name }) => name, empty: 'This table has no columns',
  columns: [
    {
      title: 'Name', cell: ({ name, primaryKey, comment }) => withComment(
        h('span', { class: 'row' }, h('strong', userText(name)), primaryKey && badge('Primary key', 'info')), comment),
    },
    { title: 'Type', class: 'sql-type', cell: ({ type }) => h('span', { class: 'mono wrap' }, type) },
    { title: 'NULL', cell: ({ nullable }) => nullable ? 'allowed' : 'not allowed' },
    {
      title: 'Default', class: 'wide',
      cell: ({ defaultValue }) => defaultValue ? h('span', { class: 'mono wrap' }, defaultValue) : null,
    },
  ],
}));
