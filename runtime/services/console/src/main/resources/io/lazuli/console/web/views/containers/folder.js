/** A container, or one folder of it: its blobs and folders, a page at a time. */
import {
  acceptDrops, badge, button, debounce, formatBytes, h, pageHeader, plural, setChildren, timeAgo,
} from '../../ui/index.js';
import { askToDelete, askToRestore, isDeleted } from './blob-actions.js';
import { currentOf, downloadLink, listBlobs, WITH_DELETED } from './blob-service.js';
import { showHowToConnect } from './connect-dialog.js';
import { LOGS } from './containers.js';
import { askForLink } from './link-dialog.js';
import { filteredListing, rowButton } from './listing.js';
import { blobHref, folderCrumbs, folderHref, folderOf, nameCell, visible } from './places.js';
import { askToUpload, startUploads } from './upload-panel.js';
import { uploadEvents } from './uploads.js';

const PAGE_ENTRIES = 100;
const REFRESH_AFTER_UPLOAD_MILLIS = 400;

export async function showFolder(view) {
  const place = view.params;
  const folder = folderOf(view.query.prefix ?? '');
  // A link may have any prefix. What follows its last slash is a filter.
  if (folder !== (view.query.prefix ?? '')) view.replaceQuery({ prefix: folder, filter: view.query.prefix.slice(folder.length) });
  const writable = place.container !== LOGS;
  const upload = kind => writable && button('Upload', { icon: 'upload', kind, onclick: () => askToUpload(place, folder) });
  const selection = h('div', { class: 'selection-bar row', hidden: true });
  const changing = change => async () => {
    if (!await change() || view.signal.aborted) return;
    // The buttons of a selection go with it.
    if (selection.contains(document.activeElement)) list.focus({ preventScroll: true });
    await list.reload();
  };

  const list = filteredListing(view, {
    label: 'Blobs', key: identity, rowLabel: entry => labelOf(entry, folder), columns: columns(view, folder, changing),
    onselect: chosen => showSelection(selection, chosen, view.query.deleted, changing),
    async load(signal) {
      const { filter = '', marker, deleted } = view.query;
      const page = await listBlobs(place, {
        prefix: folder + filter, folders: true, marker, max: PAGE_ENTRIES, signal,
        include: deleted ? `metadata,${WITH_DELETED}` : 'metadata',
      });
      const rows = page.entries.filter(entry => !marksFolder(entry, folder))
        .toSorted((a, b) => Boolean(b.folder) - Boolean(a.folder));
      return {
        rows, next: page.next, summary: rows.length > 0 && summary(rows, Boolean(marker || page.next)),
        empty: emptiness(view.query, page, folder, upload()),
      };
    },
  });

  const crumbs = folderCrumbs(place, folder);
  const area = h('div', { class: 'stack folder-area' }, list, selection);
  const connect = writable && button('Sync or mount', { icon: 'screen', onclick: () => showHowToConnect(place, folder) });
  view.root.append(pageHeader({ title: crumbs.pop().label, crumbs, actions: writable && [connect, upload('primary')] }), area);
  if (writable) acceptDrops(area, files => startUploads(place, folder, files));
  scrollTo(0, 0);

  const refresh = debounce(list.reload, REFRESH_AFTER_UPLOAD_MILLIS);
  uploadEvents.addEventListener('stored', ({ detail: blob }) => {
    if (blob.account === place.account && blob.container === place.container && blob.name.startsWith(folder)) refresh();
  }, { signal: view.signal });
  await list.reload();
}

/** A blob that has changed is a new row, so that no button acts on what it was before. */
const identity = entry => JSON.stringify([entry.name, entry.properties?.Etag, entry.formerVersion, isDeleted(entry)]);

/** Sync and WebDAV keep an empty folder by an empty blob of its name. */
const marksFolder = (entry, folder) =>
  entry.name === folder && entry.sizeBytes === 0 && entry.metadata.some(([name]) => name.toLowerCase() === 'hdi_isfolder');

const labelOf = (entry, folder) => visible(entry.name.slice(folder.length, entry.folder ? -1 : undefined));

function columns(view, folder, changing) {
  const name = entry => entry.folder
    ? nameCell('folder', labelOf(entry, folder), folderHref(entry, entry.name, { deleted: view.query.deleted }))
    : nameCell('file', labelOf(entry, folder), blobHref(currentOf(entry)), ...marks(entry));
  const actions = entry => {
    const label = labelOf(entry, folder);
    if (isDeleted(entry)) {
      return button('Restore', {
        icon: 'undo', small: true, 'aria-label': `Restore ${label}`, onclick: changing(() => askToRestore([entry])),
      });
    }
    return [
      !entry.folder && [
        rowButton(`Download ${label}`, 'download', { ...downloadLink(entry), class: 'hide-on-phone' }),
        rowButton(`Share ${label}`, 'link', { onclick: () => askForLink(entry), class: 'hide-on-phone' }),
      ],
      rowButton(`Delete ${label}`, 'trash', { onclick: changing(() => askToDelete([entry])) }),
    ];
  };
  return [
    { title: 'Name', cell: name },
    { title: 'Size', align: 'right', class: 'nowrap', cell: entry => !entry.folder && formatBytes(entry.sizeBytes) },
    { title: 'Type', hideOnPhone: true, class: 'muted entry-type', cell: entry => entry.folder ? 'Folder' : mediaType(entry) },
    { title: 'Modified', class: 'nowrap', cell: entry => !entry.folder && timeAgo(entry.properties['Last-Modified']) },
    { actions: true, cell: actions },
  ];
}

const mediaType = blob => blob.properties['Content-Type'].split(';')[0];

const marks = ({ softDeleted, versionsOnly, properties }) => [
  softDeleted && badge(`Deleted, ${plural(Number(properties.RemainingRetentionDays), 'day')} left`, 'warn'),
  versionsOnly && badge('Deleted, has versions', 'warn'),
  properties.AccessTier === 'Archive' && badge('Archived'),
  properties.LeaseStatus === 'locked' && badge('Leased', 'info'),
];

function showSelection(bar, chosen, withDeleted, changing) {
  const present = chosen.filter(entry => !isDeleted(entry));
  const restorable = withDeleted ? chosen.filter(entry => entry.folder || isDeleted(entry)) : [];
  bar.hidden = chosen.length === 0;
  setChildren(bar, h('strong', { role: 'status' }, `${chosen.length} selected`),
    restorable.length > 0 && button('Restore selected', { icon: 'undo', onclick: changing(() => askToRestore(restorable)) }),
    present.length > 0 && button('Delete selected', {
      icon: 'trash', kind: 'danger', onclick: changing(() => askToDelete(present)),
    }));
}

function emptiness({ filter, marker }, page, folder, upload) {
  if (page.next) {
    return { icon: 'search', title: 'Nothing on this page', text: 'There are more names to look through. Go to the next page.' };
  }
  if (marker) return { icon: 'search', title: 'No more blobs' };
  if (filter) {
    return { icon: 'search', title: 'No blobs found', text: 'Names are matched from their start, and letter case counts.' };
  }
  const title = `This ${folder ? 'folder' : 'container'} is empty`;
  return { icon: 'upload', title, text: 'Drop files or folders here.', action: upload };
}

function summary(rows, paged) {
  const blobs = rows.filter(entry => !entry.folder);
  const folders = rows.length - blobs.length;
  const sizeBytes = blobs.reduce((sum, blob) => sum + blob.sizeBytes, 0);
  return [folders > 0 && plural(folders, 'folder'),
    blobs.length > 0 && `${plural(blobs.length, 'blob')} of ${formatBytes(sizeBytes)}`]
    .filter(Boolean).join(', ') + (paged ? ' on this page' : '');
}
