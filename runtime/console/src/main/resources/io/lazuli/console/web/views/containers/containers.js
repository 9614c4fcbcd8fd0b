/** The containers of an account. */
import { navigate } from '../../links.js';
import { badge, button, card, confirmDestroy, emptyState, field, formDialog, pager, plural, table, timeAgo, toast } from '../../ui/index.js';
import { accountFrame } from '../storage/frame.js';
import { protectionOf } from '../storage/protection.js';
import { createContainer, deleteContainer, listContainers, restoreContainer } from './blob-service.js';
import { filteredListing, rowButton } from './listing.js';
import { folderHref, nameCell } from './places.js';
import * as recovery from './recovery.js';

const PAGE_CONTAINERS = 100;
const NAME = /^(\$root|\$web|(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*)$/;
const PUBLIC = { blob: 'Public blobs', container: 'Public blobs and list' };
export const LOGS = '$logs';

export function showContainers(view) {
  const { account } = view.params;
  const create = kind => button('New container', { icon: 'plus', kind, onclick: () => askToCreate(view) });
  const { toolbar, list } = filteredListing(view, 'Filter containers', async signal => {
    const { filter, marker, deleted } = view.query;
    const page = await listContainers(account, { prefix: filter?.trim().toLowerCase(), marker, deleted, max: PAGE_CONTAINERS, signal });
    const empty = filter || marker || page.next ? { icon: 'search', title: 'No containers found', text: 'Names are matched from their start.' }
      : { icon: 'container', title: 'No containers yet', text: 'A container holds blobs: files of any kind and size.', action: create() };
    return [
      card({ flush: true }, table({ label: 'Containers', rows: page.entries, columns: columns(list), empty: emptyState(empty) })),
      pager(view, { next: page.next }),
    ];
  });
  view.root.append(...accountFrame(account, 'containers', { actions: create('primary') }), toolbar, list);
}

const columns = list => [
  {
    title: 'Name',
    cell: entry => nameCell('container', entry.container, !entry.deleted && folderHref(entry),
      entry.deleted && badge(`Deleted, ${plural(Number(entry.properties.RemainingRetentionDays), 'day')} left`, 'warn'),
      entry.properties.LeaseStatus === 'locked' && badge('Leased', 'info')),
  },
  { title: 'Access', cell: ({ properties }) => properties.PublicAccess ? badge(PUBLIC[properties.PublicAccess], 'warn') : 'Private' },
  { title: 'Modified', cell: ({ properties }) => timeAgo(properties.DeletedTime ?? properties['Last-Modified']) },
  {
    actions: true,
    cell: entry => entry.deleted
      ? button('Restore', { icon: 'undo', small: true, 'aria-label': `Restore ${entry.container}`, onclick: () => restore(entry, list) })
      : entry.container !== LOGS
        && rowButton(`Delete ${entry.container}`, 'trash', { onclick: async () => await askToDelete(entry) && list.reload() }),
  },
];

async function askToCreate(view) {
  const created = await formDialog({
    title: 'New container', submit: 'Create',
    fields: [
      field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: '3 to 63 lower-case letters, digits and hyphens.' }),
      field({
        label: 'Who may read it without a key', name: 'access',
        options: [
          { value: '', label: 'Nobody' },
          { value: 'blob', label: 'Everybody who knows the name of a blob' },
          { value: 'container', label: 'Everybody, also the list of blobs' },
        ],
      }),
    ],
    async onsubmit({ name, access }) {
      const place = { account: view.params.account, container: name.trim() };
      if (!NAME.test(place.container)) {
        throw new Error('The name must have 3 to 63 characters: a-z, 0-9 and single hyphens, none at its start or end.');
      }
      await createContainer(place, access);
      return place;
    },
  });
  if (created && !view.signal.aborted) navigate(folderHref(created));
}

async function askToDelete(place) {
  const kept = recovery.ofContainer(await protectionOf(place.account));
  return confirmDestroy({
    title: 'Delete container?', names: [place.container], recovery: kept, typeName: kept ? undefined : place.container,
    text: 'All its blobs go with it, and their versions and snapshots too.',
    async action() {
      await deleteContainer(place);
      toast(`Deleted the container ${place.container}.`);
    },
  });
}

async function restore(entry, list) {
  await restoreContainer(entry);
  toast(`Restored the container ${entry.container}.`);
  await list.reload();
}
