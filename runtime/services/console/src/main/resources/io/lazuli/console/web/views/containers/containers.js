/** The containers of an account. */
import { navigate } from '../../links.js';
import { badge, button, confirmDestroy, field, formDialog, plural, timeAgo, toast } from '../../ui/index.js';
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

export async function showContainers(view) {
  const { account } = view.params;
  const create = kind => button('New container', { icon: 'plus', kind, onclick: () => askToCreate(view) });
  const list = filteredListing(view, {
    label: 'Containers', key: entry => `${entry.container}/${entry.version}`, columns: columns(() => list.reload()),
    async load(signal) {
      const { filter, marker, deleted } = view.query;
      const prefix = filter?.trim().toLowerCase();
      const { entries, next } = await listContainers(account, { prefix, marker, deleted, max: PAGE_CONTAINERS, signal });
      const empty = filter || marker || next
        ? { icon: 'search', title: 'No containers found', text: 'Names are matched from their start.' }
        : { icon: 'container', title: 'No containers yet', text: 'A container holds files of any size.', action: create() };
      return { rows: entries, next, empty };
    },
  });
  view.root.append(...accountFrame(account, 'containers', { actions: create('primary') }), list);
  await list.reload();
}

const columns = reload => [
  {
    title: 'Name',
    cell: entry => nameCell('container', entry.container, !entry.deleted && folderHref(entry),
      entry.deleted && badge(`Deleted, ${plural(Number(entry.properties.RemainingRetentionDays), 'day')} left`, 'warn'),
      entry.properties.LeaseStatus === 'locked' && badge('Leased', 'info')),
  },
  { title: 'Access', cell: ({ properties: { PublicAccess: access } }) => access ? badge(PUBLIC[access], 'warn') : 'Private' },
  { title: 'Modified', cell: ({ properties }) => timeAgo(properties.DeletedTime ?? properties['Last-Modified']) },
  {
    actions: true,
    cell: entry => entry.deleted
      ? button('Restore', {
        icon: 'undo', small: true, 'aria-label': `Restore ${entry.container}`, onclick: () => restore(entry).then(reload),
      })
      : entry.container !== LOGS
        && rowButton(`Delete ${entry.container}`, 'trash', { onclick: async () => await askToDelete(entry) && reload() }),
  },
];

async function askToCreate(view) {
  const created = await formDialog({
    title: 'New container', submit: 'Create',
    fields: [
      field({
        label: 'Name', name: 'name', required: true, autofocus: true, hint: '3 to 63 lower-case letters, digits and hyphens.',
      }),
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

async function restore(entry) {
  await restoreContainer(entry);
  toast(`Restored the container ${entry.container}.`);
}
