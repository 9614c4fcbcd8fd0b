/** Archives: that of a live database on its page, and those of deleted ones below the list. */
import { may } from '../../access.js';
import { api, path } from '../../api.js';
import { navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, confirmDestroy, facts, formatBytes, h, notice, patch, sentence, table, timeAgo, toast,
} from '../../ui/index.js';
import { projectColumn } from '../projects/parts.js';
import { databaseHref, readArchive } from './parts.js';
import { rangeList } from './ranges.js';
import { copyDatabase, restoreDatabase } from './restore.js';

const POLL_MILLIS = 5000;

const opening = (dialog, archive) => detached(async () => {
  const name = await dialog(archive());
  if (name) navigate(databaseHref(name));
});

/** The page does not wait for it, and stays whole if archives cannot be read. */
export function archiveCard(database, signal) {
  let archive;
  const content = h('div', { class: 'stack' }, h('p', { class: 'muted' }, 'Loading…'));
  const trouble = h('div', { class: 'trouble' });
  const actions = [['Restore', 'undo', restoreDatabase], ['Copy', 'copy', copyDatabase]]
    .map(([label, icon, dialog]) => button(label, { icon, hidden: true, onclick: opening(dialog, () => archive) }));

  async function read() {
    archive = await readArchive(database, signal);
    actions.forEach(action => { action.hidden = !archive?.ranges.length || !may('operator', `project/${database.project}`); });
    patch(content, archive ? archiveState(archive) : h('p', { class: 'muted' }, 'This database has no archive.'));
    patch(trouble);
  }

  function failed(error) {
    if (!archive) patch(content);
    patch(trouble, notice({ tone: 'warn', title: 'The archive cannot be read now' }, sentence(error.message)));
  }

  void poll(() => read().catch(failed), { signal, everyMillis: POLL_MILLIS });
  return card({ title: 'Back in time', subtitle: 'Any second of these can become a new database.', actions }, trouble, content);
}

const archiveState = ({ ranges, sizeBytes, testedAtMillis, failure, testFailure }) => [
  failure && notice({ tone: 'warn', title: 'The archive falls behind' }, sentence(failure)),
  testFailure && notice({ tone: 'bad', title: 'The last test restore has failed' }, sentence(testFailure)),
  ranges.length > 0 ? rangeList(ranges) : h('p', 'Nothing can be restored until the first base backup has ended.'),
  facts([
    ['Size of the archive', formatBytes(sizeBytes)],
    ['Last test restore', testedAtMillis === 0 ? 'None yet'
      : h('span', { class: 'row' }, testFailure ? badge('Failed', 'bad') : badge('Passed', 'ok'), timeAgo(testedAtMillis))],
  ]),
].filter(Boolean);

/** It is hidden while there are none, or they cannot be read. */
export function deletedCard(signal) {
  let deleted = [];
  // Equal buttons stay when the list is read again, so they look their archive up.
  const current = id => () => deleted.find(archive => archive.id === id);
  const list = table({
    label: 'Deleted databases', key: ({ id }) => id,
    columns: [
      { title: 'Name', cell: ({ database }) => h('strong', { class: 'wrap' }, database) },
      ...projectColumn(({ project }) => project),
      { title: 'Deleted', cell: ({ deletedAtMillis }) => timeAgo(deletedAtMillis) },
      { title: 'Erased', cell: ({ keptUntilMillis }) => timeAgo(keptUntilMillis) },
      { title: 'Archive', align: 'right', cell: ({ sizeBytes }) => formatBytes(sizeBytes) },
      {
        actions: true, cell: ({ id, database, project, ranges }) => h('div', { class: 'row' },
          ranges.length > 0 && may('operator', `project/${project}`) && button('Restore', {
            small: true, icon: 'undo', 'aria-label': `Restore ${database}`, onclick: opening(restoreDatabase, current(id)),
          }),
          may('owner', `project/${project}`) && button('Purge', {
            small: true, icon: 'trash', 'aria-label': `Purge ${database}`,
            onclick: detached(async () => await purge(database, project) && (await polling)()),
          })),
      },
    ],
  });
  const element = Object.assign(card({
    title: 'Deleted databases', subtitle: 'They can be restored until their archives are erased.', flush: true,
  }, list), { hidden: true });
  const polling = poll(async () => {
    const answer = await api.get('/database-archives', { signal }).catch(() => ({ archives: deleted }));
    deleted = answer.archives.filter(({ deletedAtMillis }) => deletedAtMillis > 0);
    list.update(deleted);
    element.hidden = deleted.length === 0;
  }, { signal, everyMillis: POLL_MILLIS });
  return element;
}

const purge = (name, project) => confirmDestroy({
  title: 'Purge the archive?', names: [name], typeName: name, submit: 'Purge',
  text: 'The archives of all deleted databases with this name are erased. Then none of them can be restored.',
  async action() {
    await api.delete(path`/database-archives/${name}`, { query: { project } });
    toast(`Purged the archive of ${name}.`);
  },
});
