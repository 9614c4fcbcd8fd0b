/** One directory of a snapshot. A snapshot never changes, so it is read once. */
import { api, apiUrl, path, ticketed } from '../../api.js';
import { button, card, emptyState, formatBytes, formatTime, h, pageHeader, pager, table, userText } from '../../ui/index.js';
import { apiPath, filesHref, fullName, volumeHref } from './parts.js';

const PAGE_ENTRIES = 100;

export async function showFiles(view) {
  const { number, ...volume } = view.params;
  const base = apiPath(volume) + path`/snapshots/${number}`;
  const listing = await api.get(`${base}/files`, {
    query: { path: view.query.path, marker: view.query.marker, maxResults: PAGE_ENTRIES }, signal: view.signal,
  });
  const names = listing.path.split('/').filter(Boolean);
  const pathOf = name => listing.type === 'directory' ? [...names, name].join('/') : listing.path;
  const save = wanted => async () => Object.assign(document.createElement('a'), {
    href: await ticketed(apiUrl(`${base}/content`, { path: wanted })), download: '',
  }).click();
  const places = [`Snapshot ${number}`, ...names]
    .map((label, depth) => ({ label, href: filesHref(volume, number, names.slice(0, depth).join('/')) }));
  view.root.append(pageHeader({
    title: places.at(-1).label, subtitle: 'The audit log records who browses and downloads.',
    crumbs: [{ label: 'Volumes', href: '#/volumes' }, { label: fullName(volume), href: volumeHref(volume) },
      ...places.slice(0, -1)],
    actions: listing.type === 'directory' && button('Download as tar', { icon: 'download', onclick: save(listing.path) }),
  }), card({ flush: true }, table({
    label: 'Files', rows: listing.entries, key: ({ name }) => name, empty: emptyState({ title: 'This directory is empty' }),
    columns: [
      {
        title: 'Name', class: 'wide',
        cell: ({ name, type, linkTarget }) => type === 'directory'
          ? h('a', { href: filesHref(volume, number, pathOf(name)) }, userText(name), '/')
          : h('span', userText(name), linkTarget && h('span', { class: 'muted' }, ' → ', userText(linkTarget))),
      },
      { title: 'Length', align: 'right', cell: ({ type, lengthBytes }) => type === 'file' && formatBytes(lengthBytes) },
      { title: 'Mode', hideOnPhone: true, cell: ({ mode }) => h('span', { class: 'mono' }, mode.toString(8).padStart(4, '0')) },
      { title: 'Modified', class: 'nowrap', cell: ({ modifiedAtMillis }) => formatTime(modifiedAtMillis) },
      {
        actions: true,
        cell: ({ name, type }) => ['file', 'directory'].includes(type) && button(`Download ${name}`, {
          icon: 'download', iconOnly: true, kind: 'quiet', small: true, onclick: save(pathOf(name)),
        }),
      },
    ],
  }), pager(view, { next: listing.nextMarker })));
}
