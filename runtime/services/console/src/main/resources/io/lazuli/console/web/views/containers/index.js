import { loadStyles } from '../../ui/index.js';
import { searchAccounts } from '../storage/frame.js';
import { showBlob } from './blob.js';
import { listBlobs, listContainers } from './blob-service.js';
import { showContainers } from './containers.js';
import { showFolder } from './folder.js';
import { blobHref, folderHref, visible } from './places.js';

const MAX_FOUND = 5;

await Promise.all(['../storage/storage.css', 'containers.css'].map(sheet => loadStyles(new URL(sheet, import.meta.url))));

export const routes = {
  '/storage/:account/containers': showContainers,
  '/storage/:account/containers/:container': showFolder,
  '/storage/:account/containers/:container/blob': showBlob,
};

/** Finds containers by the start of their names, and blobs and folders by 'CONTAINER/START'. */
export const search = (text, signal) => searchAccounts(text, async (account, wanted) => {
  const [start, ...rest] = wanted.split('/');
  const container = start.toLowerCase();
  if (!/^[a-z0-9$-]*$/.test(container)) return [];
  const { entries } = await listContainers(account, { prefix: container, max: MAX_FOUND, signal });
  if (rest.length === 0) return entries.map(place => ({ title: place.container, detail: account, href: folderHref(place) }));
  if (entries[0]?.container !== container) return [];
  const page = await listBlobs(entries[0], { prefix: rest.join('/'), folders: true, max: MAX_FOUND, signal });
  return page.entries.map(blob => ({
    title: `${container}/${visible(blob.name)}`, detail: account,
    href: blob.folder ? folderHref(blob, blob.name) : blobHref(blob),
  }));
});
