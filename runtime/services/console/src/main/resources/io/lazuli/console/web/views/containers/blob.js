/** The page of a blob, or of one of its versions or snapshots. */
import { ApiError } from '../../api.js';
import { navigate } from '../../links.js';
import {
  badge, button, card, facts, formatBytes, formatNumber, formatTime, h, loaded, notice, pageHeader, tabs, userText,
} from '../../ui/index.js';
import { askToDelete } from './blob-actions.js';
import { currentOf, downloadLink, findBlob, isFormer, listHistory } from './blob-service.js';
import { historyOf } from './history.js';
import { askForLink } from './link-dialog.js';
import { blobHref, folderCrumbs, folderHref, folderOf, visible } from './places.js';
import { preview } from './preview.js';

export async function showBlob(view) {
  const { name = '', snapshot, version, tab } = view.query;
  const wanted = { ...view.params, name, snapshot, formerVersion: version };
  const folder = folderOf(name);
  const heading = { title: visible(name.slice(folder.length)), crumbs: folderCrumbs(wanted, folder) };
  const blob = name && await findBlob(wanted, view.signal);
  if (!blob) {
    view.root.append(pageHeader(heading));
    return showRemains(view, wanted);
  }
  view.root.append(pageHeader({
    ...heading, actions: actions(view, blob),
    badge: isFormer(blob) && badge(snapshot ? 'Snapshot' : 'Earlier version', 'info'),
    subtitle: [formatBytes(blob.sizeBytes), blob.properties['Content-Type']].filter(Boolean).join(' · '),
  }));
  if (isFormer(blob)) {
    const back = button('Back to the history', { small: true, href: blobHref(currentOf(blob), { tab: 'history' }) });
    view.root.append(notice({ actions: back }, `This is the blob as it was at ${formatTime(snapshot ?? version)}.`),
      overview(blob, view.signal));
    return;
  }
  view.root.append(
    tabs([
      { id: 'overview', label: 'Overview', href: blobHref(blob) },
      { id: 'history', label: 'Versions and snapshots', href: blobHref(blob, { tab: 'history' }) },
    ], tab === 'history' ? tab : 'overview', 'Blob'),
    tab === 'history' ? loaded(() => historyOf(view, wanted, blob)) : overview(blob, view.signal));
}

/** A blob that is deleted may have left something that can be restored. */
async function showRemains(view, wanted) {
  const remains = wanted.name && !isFormer(wanted) && await listHistory(wanted, { max: 1, signal: view.signal });
  if (!remains?.entries?.length) {
    throw new ApiError(404, 'BlobNotFound',
      `There is no such ${wanted.snapshot ? 'snapshot' : wanted.formerVersion ? 'version' : 'blob'}.`);
  }
  view.root.append(notice({ tone: 'warn', title: 'This blob is deleted' }, 'You can restore it from what is listed below.'),
    await historyOf(view, wanted));
}

const actions = (view, blob) => [
  !isFormer(blob) && [
    button('Delete', {
      icon: 'trash',
      onclick: async () => await askToDelete([blob]) && !view.signal.aborted && navigate(folderHref(blob, folderOf(blob.name))),
    }),
    button('Share', { icon: 'link', onclick: () => askForLink(blob) }),
  ],
  blob.properties.AccessTier !== 'Archive'
    && button('Download', { icon: 'download', kind: 'primary', ...downloadLink(blob) }),
];

const overview = (blob, signal) => h('div', { class: 'blob-overview' },
  loaded(() => preview(blob, signal)),
  h('div', { class: 'stack' },
    card({ title: 'Properties' }, facts(properties(blob))),
    card({ title: 'Metadata' }, pairs(blob.metadata, 'No metadata.')),
    card({ title: 'Tags' }, pairs(blob.tags, 'No tags.'))));

const pairs = (entries, none) =>
  entries.length > 0 ? facts(entries.map(pair => pair.map(userText))) : h('p', { class: 'muted' }, none);

function properties({ name, sizeBytes, currentVersion, properties: known }) {
  const mono = text => text && h('span', { class: 'mono' }, text);
  return [
    ['Name', userText(visible(name))],
    ['Size', `${formatNumber(sizeBytes)} bytes`],
    ['Modified', formatTime(known['Last-Modified'])],
    ['Created', formatTime(known['Creation-Time'])],
    ['Kind', known.BlobType.replace('Blob', ' blob') + (known.Sealed ? ', sealed' : '')],
    ['Tier', [known.AccessTier, known.ArchiveStatus].filter(Boolean).join(', ')],
    ...['Content-Type', 'Content-Encoding', 'Content-Language', 'Content-Disposition', 'Cache-Control']
      .map(key => [key, known[key]]),
    ['Content-MD5', mono(known['Content-MD5'])],
    ['ETag', mono(known.Etag)],
    ['Version', mono(currentVersion)],
    ['Lease', known.LeaseState !== 'available' && known.LeaseState],
    ['Copy', [known.CopyStatus, known.CopyStatusDescription].filter(Boolean).join(': ')],
    ['Immutable until', known.ImmutabilityPolicyUntilDate
      && `${formatTime(known.ImmutabilityPolicyUntilDate)}, ${known.ImmutabilityPolicyMode}`],
    ['Legal hold', known.LegalHold === 'true' && 'Yes'],
  ].filter(([, value]) => value);
}
