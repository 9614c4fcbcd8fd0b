/** Volumes, their snapshots, and the files in those. */
import { api } from '../../api.js';
import { showFiles } from './files.js';
import { showVolumes } from './list.js';
import { fullName, volumeHref } from './parts.js';
import { showVolume } from './volume.js';

export const routes = {
  '/volumes': showVolumes,
  '/volumes/:deployment/:role/:index/:name': showVolume,
  '/volumes/:deployment/:role/:index/:name/:number': showFiles,
};

export async function search(text, signal) {
  const { volumes } = await api.get('/volumes', { signal });
  return volumes.filter(volume => fullName(volume).includes(text.toLowerCase()))
    .map(volume => ({ title: fullName(volume), href: volumeHref(volume) }));
}
