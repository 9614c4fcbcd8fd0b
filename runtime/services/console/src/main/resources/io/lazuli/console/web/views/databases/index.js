/** SQL databases: their list, and the page of each. */
import { mayWithSome } from '../../access.js';
import { api } from '../../api.js';
import { navigate } from '../../links.js';
import { poll } from '../../live.js';
import { button, card, emptyState, formatNumber, h, loadStyles, pageHeader, patch, troubleBox } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { projectColumn } from '../projects/parts.js';
import { deletedCard } from './archive.js';
import { showDatabase } from './database.js';
import { createDatabase } from './dialogs.js';
import { copiesText, databaseHref, lagText, serves, sizeText, standbysOf, stateBadges } from './parts.js';
import { showSessions } from './sessions.js';
import { showSql } from './sql.js';
import { showStatements } from './statements.js';
import { showTable, showTables } from './tables.js';

await loadStyles(new URL('databases.css', import.meta.url));

const POLL_MILLIS = 5000;

export const routes = {
  '/databases': showDatabases, '/databases/:name': showDatabase, '/databases/:name/tables': showTables,
  '/databases/:name/tables/:schema/:table': showTable, '/databases/:name/sql': showSql,
  '/databases/:name/sessions': showSessions, '/databases/:name/statements': showStatements,
};

export async function search(text, signal) {
  const { databases } = await api.get('/databases', { signal });
  return databases.filter(({ name }) => name.includes(text.toLowerCase()))
    .map(({ name, project }) => ({ title: name, detail: `Database of ${project}`, href: databaseHref(name) }));
}

async function showDatabases(view) {
  const { signal } = view;
  const trouble = troubleBox();
  const create = kind => mayWithSome('operator', 'project') && button('New database', {
    icon: 'plus', kind,
    async onclick() {
      const name = await createDatabase();
      if (name && !signal.aborted) navigate(databaseHref(name));
    },
  });
  const list = pagedTable(view, {
    label: 'Databases', key: ({ name }) => name,
    empty: emptyState({
      icon: 'database', title: 'No databases yet', action: create(),
      text: 'Any driver for PostgreSQL can connect. With three storage nodes, a database survives the loss of one.',
    }),
    columns: [
      { title: 'Name', cell: ({ name }) => h('a', { class: 'wrap', href: databaseHref(name) }, name) },
      ...projectColumn(({ project }) => project),
      { title: 'State', cell: stateBadges },
      { title: 'Primary', cell: database => serves(database) ? database.primary : '–', hideOnPhone: true },
      { title: 'Copies', align: 'right', class: 'nowrap', cell: copiesText },
      { title: 'Lag', align: 'right', class: 'nowrap', cell: database => lagText(standbysOf(database)), hideOnPhone: true },
      { title: 'Size', align: 'right', class: 'nowrap', cell: sizeText },
      { title: 'Connections', align: 'right', cell: ({ connections }) => formatNumber(connections), hideOnPhone: true },
    ],
  });
  view.root.append(pageHeader({
    title: 'Databases', subtitle: 'Replicated PostgreSQL at one address', actions: create('primary'),
  }));
  await poll(async () => {
    list.update((await api.get('/databases', { signal })).databases);
    patch(trouble);
  }, { signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(trouble, card({ flush: true }, list), deletedCard(signal));
}
