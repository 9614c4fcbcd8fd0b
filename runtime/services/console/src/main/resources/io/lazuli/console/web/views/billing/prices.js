import { mayInCloud } from '../../access.js';
import { api, path } from '../../api.js';
import { button, card, confirmDestroy, field, formDialog, h, table, toast, userText } from '../../ui/index.js';

/** The day of the sheet that a cloud starts with. */
const ALWAYS = '1970-01-01';

const sheetName = from => from === ALWAYS ? 'From the beginning' : `From ${from}`;

/** Each line that is no comment is a word and what is said of it. The cloud has checked the sheet. */
const entries = sheet => sheet.split(/\r\n?|\n/).map(line => line.replace(/#.*/, '').trim().split(/\s+/)).filter(([item]) => item)
  .map(([item, price, ...terms]) => ({ item, price, terms: terms.join(' ') }));

export async function pricesTab(view) {
  const { from: current, sheets } = await api.get('/prices', { signal: view.signal });
  const from = Object.hasOwn(sheets, view.query.from) ? view.query.from : current;
  const all = entries(sheets[from]);
  const currency = all.find(({ item }) => item.toLowerCase() === 'currency');
  const today = new Date().toISOString().slice(0, 10);
  return [
    h('div', { class: 'toolbar' },
      h('select', { 'aria-label': 'Price sheet', value: from, onchange: event => view.setQuery({ from: event.target.value }) },
        Object.keys(sheets).reverse().map(value =>
          h('option', { value }, sheetName(value), value === current && ' (applies today)'))),
      h('span', { class: 'spacer' }),
      mayInCloud('owner') && from.slice(0, 7) >= today.slice(0, 7)
        && button('Remove sheet', { icon: 'trash', onclick: () => remove(view, from) }),
      mayInCloud('owner') && button('Change prices', {
        icon: 'edit', kind: 'primary', onclick: () => edit(view, sheets[from], from > today ? from : today),
      })),
    card({
      title: 'Price sheet', subtitle: 'The most specific item applies. Free amounts and steps count per owner and month.',
      flush: true,
    }, table({
      label: 'Prices', rows: all.filter(entry => entry !== currency), empty: 'The sheet has no prices, so all usage is free',
      columns: [
        { title: 'Item', cell: ({ item }) => userText(item) },
        { title: `Price (${currency.price.toUpperCase()})`, align: 'right', cell: ({ price }) => price },
        { title: 'Terms', cell: ({ terms }) => terms },
      ],
    })),
  ];
}

async function edit(view, sheet, day) {
  const saved = await formDialog({
    title: 'Change prices', wide: true,
    fields: [
      field({
        label: 'Price sheet', name: 'sheet', type: 'textarea', rows: 14, mono: true, value: sheet, required: true, wrap: 'off',
      }),
      field({
        label: 'Applies from', name: 'from', type: 'date', value: day, required: true,
        hint: 'A day of the open month or later. It replaces a sheet that begins on the same day. Final bills do not change.',
      }),
    ],
    onsubmit: values => api.post('/prices', { sheet: values.sheet }, { query: { from: values.from } }),
  });
  if (saved) show(view, saved.from, 'The prices are saved.');
}

async function remove(view, from) {
  const removed = await confirmDestroy({
    title: 'Remove this price sheet?', names: [sheetName(from)], submit: 'Remove',
    text: 'The sheet before it applies to its days instead.',
    action: () => api.delete(path`/prices/${from}`),
  });
  if (removed) show(view, null, 'The price sheet is removed.');
}

function show(view, from, message) {
  toast(message);
  view.replaceQuery({ from });
  view.reload();
}
