/** The volumes of all deployments, or of one. */
import { api } from '../../api.js';
import { poll } from '../../live.js';
import {
  badge, button, card, emptyState, formatBytes, h, pageHeader, patch, timeAgo, troubleBox, userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { projectColumn } from '../projects/parts.js';
import { fullName, stateBadge, volumeHref } from './parts.js';

const POLL_MILLIS = 5000;

const volumeTable = (view, more = []) => pagedTable(view, {
  label: 'Volumes', key: fullName, param: 'volumes',
  empty: emptyState({
    title: 'No volumes yet', action: button('Read how to add one', { href: '#/manual/volumes' }),
    text: 'A volume is a directory of a program that stays through restarts, updates and moves.',
  }),
  columns: [
    { title: 'Volume', cell: volume => h('a', { href: volumeHref(volume) }, userText(fullName(volume))) },
    ...more,
    { title: 'Used by', hideOnPhone: true, cell: ({ role, users }) => users?.map(user => user.role).join(', ') ?? role },
    {
      title: 'State', class: 'wide',
      cell: volume => h('span', stateBadge(volume), volume.problem && [' ', badge('Problem', 'warn')]),
    },
    { title: 'Node', cell: ({ node }) => node ?? '–' },
    { title: 'Newest snapshot', cell: ({ newest }) => newest ? timeAgo(newest.atMillis) : 'None' },
    { title: 'Used', align: 'right', cell: volume => `${formatBytes(volume.usedBytes)} of ${formatBytes(volume.sizeBytes)}` },
    { title: 'Stored', align: 'right', cell: ({ storedBytes }) => formatBytes(storedBytes) },
  ],
});

export async function showVolumes(view) {
  const [list, trouble] = [volumeTable(view, projectColumn(({ project }) => project)), troubleBox()];
  await poll(async () => {
    list.update((await api.get('/volumes', { signal: view.signal })).volumes);
    patch(trouble);
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(pageHeader({ title: 'Volumes' }), trouble, card({ flush: true }, list));
}

/** For the page of a deployment, which tells by itself if the cloud does not answer. It is hidden without volumes. */
export function volumesCard(view, deployment) {
  const [list, trouble] = [volumeTable(view), troubleBox()];
  const element = h('div', { hidden: true });
  poll(async () => {
    const { volumes } = await api.get('/volumes', { query: { deployment, project: null }, signal: view.signal });
    list.update(volumes);
    element.hidden = volumes.length === 0;
    if (!element.hidden && !element.firstChild) element.append(card({ title: 'Volumes', flush: true }, trouble, list));
    patch(trouble);
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show }).catch(trouble.show);
  return element;
}
