/**
 * Requests of the blob service. A place is `{ account, container }`. A blob adds `name`, and `snapshot` or `formerVersion`
 * if it is not the current state. The entries of listings are blobs in this sense.
 */
import { request, storage, storageUrl, storageXml, ticketed, xmlText } from '../../api.js';

/** The service may answer with nothing but a marker. After this many such answers the page is shown as it is. */
const MAX_EMPTY_ANSWERS = 5;
const WALK_PAGE_BLOBS = 1000;
const DETAILS = 'metadata,tags,copy,immutabilitypolicy,legalhold';
const HISTORY = 'versions,snapshots,deleted';
export const WITH_DELETED = 'deleted,deletedwithversions';

const stateQuery = blob => ({ snapshot: blob.snapshot, versionid: blob.formerVersion });
export const blobUrl = (blob, query) =>
  storageUrl(blob.account, 'blob', `${blob.container}/${blob.name}`, { ...stateQuery(blob), ...query });
export const currentOf = ({ account, container, name }) => ({ account, container, name });
export const isFormer = blob => Boolean(blob.snapshot || blob.formerVersion);

/** The attributes of a link that saves the blob. */
export function downloadLink(blob) {
  const href = blobUrl(blob, { 'lazuli-download': 1 });
  const onclick = async event => {
    event.preventDefault();
    Object.assign(document.createElement('a'), { href: await ticketed(href), download: '' }).click();
  };
  return { href, download: '', onclick };
}

const children = element => Object.fromEntries([...element?.children ?? []].map(child => [child.tagName, child.textContent]));
const child = (element, tag) => [...element.children].find(candidate => candidate.tagName === tag);

async function firstWithEntries(marker, list) {
  let page = await list(marker);
  for (let empty = 1; page.entries.length === 0 && page.next && empty < MAX_EMPTY_ANSWERS; empty++) page = await list(page.next);
  return page;
}

/** Gives `{ entries, next }`. */
export const listContainers = (account, { prefix, marker, max, deleted, signal }) => firstWithEntries(marker, async from => {
  const query = { comp: 'list', prefix, marker: from, maxresults: max, include: deleted ? 'system,deleted' : 'system' };
  const xml = await storageXml(account, 'blob', '', { query, signal });
  const entries = [...xml.querySelectorAll('Containers > Container')].map(element => {
    const { Name, Version, Deleted } = children(element);
    const properties = children(child(element, 'Properties'));
    return { account, container: Name, version: Version, deleted: Deleted === 'true', properties };
  });
  return { entries, next: xmlText(xml, ':root > NextMarker') };
});

const containerRequest = ({ account, container }, method, query, headers) =>
  storage(account, 'blob', container, { method, query: { restype: 'container', ...query }, headers });

export const createContainer = (place, access) =>
  containerRequest(place, 'PUT', {}, access ? { 'x-ms-blob-public-access': access } : {});
export const deleteContainer = place => containerRequest(place, 'DELETE');
export const restoreContainer = entry => containerRequest(entry, 'PUT', { comp: 'undelete' },
  { 'x-ms-deleted-container-name': entry.container, 'x-ms-deleted-container-version': entry.version });

/** Gives `{ entries, next }`. With `folders`, what lies below a further slash is one entry with `folder: true`. */
export const listBlobs = (place, { prefix, folders, include, marker, max, signal }) => firstWithEntries(marker, async from => {
  const query = {
    restype: 'container', comp: 'list', prefix, delimiter: folders ? '/' : null, include, marker: from, maxresults: max,
  };
  const root = (await storageXml(place.account, 'blob', place.container, { query, signal })).documentElement;
  return {
    entries: [...child(root, 'Blobs').children].map(element => entry(place, element)),
    next: child(root, 'NextMarker').textContent,
  };
});

function entry({ account, container }, element) {
  const written = child(element, 'Name');
  const name = written.getAttribute('Encoded') === 'true' ? decodeURIComponent(written.textContent) : written.textContent;
  if (element.tagName === 'BlobPrefix') return { account, container, name, folder: true };
  const { Snapshot, VersionId, IsCurrentVersion, Deleted, HasVersionsOnly } = children(element);
  const properties = children(child(element, 'Properties'));
  return {
    account, container, name, properties,
    sizeBytes: Number(properties['Content-Length']),
    snapshot: Snapshot,
    formerVersion: Snapshot || IsCurrentVersion === 'true' ? undefined : VersionId,
    currentVersion: IsCurrentVersion === 'true' ? VersionId : undefined,
    softDeleted: Deleted === 'true',
    versionsOnly: HasVersionsOnly === 'true',
    metadata: Object.entries(children(child(element, 'Metadata'))),
    tags: [...element.querySelectorAll(':scope > Tags Tag')].map(tag => [xmlText(tag, 'Key'), xmlText(tag, 'Value')]),
  };
}

/** Yields the blobs whose names begin with a prefix, a page at a time. */
export async function* pagesOfBlobs(place, options) {
  let marker;
  do {
    const page = await listBlobs(place, { max: WALK_PAGE_BLOBS, ...options, marker });
    yield page.entries;
    marker = page.next;
  } while (marker);
}

/** A blob with all that is known of it, or undefined. A listing keeps the letter case of metadata, which headers lose. */
export async function findBlob(blob, signal) {
  const options = isFormer(blob) ? { include: `${DETAILS},versions,snapshots` } : { include: DETAILS, max: 1 };
  for await (const entries of pagesOfBlobs(blob, { prefix: blob.name, signal, ...options })) {
    const found = entries.find(other => other.name === blob.name && other.snapshot === blob.snapshot
      && other.formerVersion === blob.formerVersion);
    if (found || entries.some(other => other.name !== blob.name)) return found;
  }
  return undefined;
}

/** One page of a blob's states: snapshots, then versions, each oldest first, then the current one. */
export async function listHistory(blob, options) {
  const { entries, next } = await listBlobs(blob, { prefix: blob.name, include: `${HISTORY},tags`, ...options });
  const own = entries.filter(other => other.name === blob.name);
  return { entries: own, next: own.length === entries.length && own.every(isFormer) ? next : '' };
}

export async function readStart(blob, lengthBytes, signal) {
  const response = await request(blobUrl(blob), { headers: { Range: `bytes=0-${lengthBytes - 1}` }, signal });
  return new Uint8Array(await response.arrayBuffer());
}

/** Deletes a version, a snapshot, or a blob with its snapshots. */
export const deleteBlob = blob =>
  request(blobUrl(blob), { method: 'DELETE', headers: isFormer(blob) ? {} : { 'x-ms-delete-snapshots': 'include' } });

/** Brings back all that is soft-deleted under a blob's name. */
export const undeleteBlob = blob => request(blobUrl(currentOf(blob), { comp: 'undelete' }), { method: 'PUT' });

export const snapshotBlob = blob => request(blobUrl(blob, { comp: 'snapshot' }), { method: 'PUT' });

/**
 * Copies a listed version or snapshot, with its tags, onto its blob. Unless `replace` is set, only if there is no such blob.
 * Gives whether the copy is complete; a large one goes on in the background.
 */
export async function promote(former, replace) {
  const headers = { 'x-ms-copy-source': blobUrl(former) };
  if (former.tags.length > 0) headers['x-ms-tags'] = former.tags.map(tag => tag.map(encodeURIComponent).join('=')).join('&');
  if (!replace) headers['If-None-Match'] = '*';
  const response = await request(blobUrl(currentOf(former)), { method: 'PUT', headers });
  return response.headers.get('x-ms-copy-status') === 'success';
}
