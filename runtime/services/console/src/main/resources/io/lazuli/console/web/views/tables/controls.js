// Controls and cells that the views of a table share.
import { h, plural } from '../../ui/index.js';

const MAX_CELL_CHARS = 120;
/** Entities need not be alike, so a page could have thousands of columns. */
const MAX_PROPERTY_COLUMNS = 60;

export const PLAIN = { autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false' };

export const PLACEHOLDERS = {
  String: '', Int32: '42', Int64: '9007199254740993', Double: '1.5', Boolean: 'true or false', DateTime: '2024-12-31T23:59:00Z',
  Guid: '00000000-0000-0000-0000-000000000000', Binary: 'Base64',
};

/** `options` are texts or [value, label]. */
export const select = (label, options, value, attributes) => h('select', { 'aria-label': label, value, ...attributes },
  options.map(option => (Array.isArray(option) ? h('option', { value: option[0] }, option[1]) : h('option', option))));

export const countText = count => plural(count, 'entity', 'entities');
export const keysText = ({ partitionKey, rowKey }) => `${partitionKey || '(empty)'} / ${rowKey || '(empty)'}`;

/** One line for a value. An absent one shows nothing, an empty one says so. */
export function valueCell(value) {
  if (!value) return null;
  if (value.text === '') return h('span', { class: 'cell-value empty-value', title: value.type }, 'empty');
  const text = value.text.length > MAX_CELL_CHARS ? `${value.text.slice(0, MAX_CELL_CHARS)}…` : value.text;
  return h('bdi', { class: ['cell-value', value.type !== 'String' && 'mono'], title: `${value.type}: ${text}` },
    text.replace(/\r\n|[\r\n]/g, '↵'));
}

export const keyCell = text => valueCell({ type: 'String', text });

/** {columns, omitted}: a column for each property of these entities, with its types under the name. */
export function propertyColumnsOf(entities) {
  const types = new Map();
  for (const { properties } of entities) {
    properties.forEach(({ type }, name) => types.set(name, (types.get(name) ?? new Set()).add(type)));
  }
  const columns = [...types].slice(0, MAX_PROPERTY_COLUMNS).map(([name, found]) => ({
    title: columnTitle(name, [...found].join(', ')),
    align: [...found].every(type => /^Int|^Double/.test(type)) ? 'right' : undefined,
    cell: entity => valueCell(entity.properties.get(name)),
  }));
  return { columns, omitted: types.size - columns.length };
}

export const columnTitle = (name, type) =>
  [h('bdi', { class: 'cell-value', title: name }, name), ' ', h('span', { class: 'column-type' }, type)];
