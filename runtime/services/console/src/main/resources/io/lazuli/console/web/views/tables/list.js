// The list of an account's tables.
import { href, navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, confirmDestroy, emptyState, field, filterField, formDialog, h, loaded, pager, table as grid, toast, userText,
} from '../../ui/index.js';
import { accountFrame } from '../storage/frame.js';
import { Table, listTables } from './service.js';

const PAGE_TABLES = 100;
const NAME_RULE = '3 to 63 letters and digits, beginning with a letter.';

export function showTables(view) {
  const { account } = view.params;
  const create = kind => button('Create table', { icon: 'plus', kind, onclick: detached(() => createTable(account)) });
  const list = loaded(async () => {
    const { prefix, marker } = view.query;
    const { names, next } = await listTables(account, { prefix: prefix?.trim(), marker, top: PAGE_TABLES, signal: view.signal });
    const empty = prefix ? emptyState({ icon: 'search', title: 'No table begins with that' })
      : marker || next ? emptyState({ icon: 'table', title: 'No tables on this page' })
        : emptyState({
          icon: 'table', title: 'No tables yet', text: 'A table keeps entities: rows with two keys and any properties.',
          action: create(),
        });
    const columns = [
      { title: 'Name', cell: name => h('a', { href: href(['storage', account, 'tables', name]) }, userText(name)) },
      {
        actions: true,
        cell: name => button(`Delete ${name}`, {
          icon: 'trash', iconOnly: true, kind: 'quiet', small: true,
          onclick: detached(() => deleteTable(new Table(account, name)).then(done => done && view.reload())),
        }),
      },
    ];
    return [card({}, grid({ label: 'Tables', scroll: true, columns, rows: names, empty })), pager(view, { next })];
  });
  const filter = filterField({
    label: 'Name begins with', value: view.query.prefix,
    onchange(prefix) {
      view.replaceQuery({ prefix, marker: null });
      list.reload();
    },
  });
  view.root.append(...accountFrame(account, 'tables'),
    h('div', { class: 'toolbar' }, filter, h('span', { class: 'spacer' }), create('primary')), list);
}

async function createTable(account) {
  const created = await formDialog({
    title: 'Create table', submit: 'Create', fields: field({ label: 'Name', name: 'name', required: true, hint: NAME_RULE }),
    async onsubmit(values) {
      const name = values.name.trim();
      if (!/^[a-z][a-z\d]{2,62}$/i.test(name)) throw new Error(`A name has ${NAME_RULE}`);
      await new Table(account, name).create();
      return name;
    },
  });
  if (created) navigate(href(['storage', account, 'tables', created]));
}

/** Asks first. Gives whether the table is deleted. */
export const deleteTable = table => confirmDestroy({
  title: 'Delete table?', text: 'The table goes, with all its entities. Export it first to keep them.', names: [table.name],
  typeName: table.name,
  async action() {
    await table.delete();
    toast(`Deleted the table ${table.name}.`);
  },
});
