/** What the list and the page of a database both show. */
import { api } from '../../api.js';
import { href } from '../../links.js';
import { badge, formatBytes, h } from '../../ui/index.js';

const STATES = {
  creating: ['Creating', 'info'], ready: ['Ready', 'ok'], degraded: ['Degraded', 'warn'],
  changing: ['Changing', 'info'], waiting: ['Waiting', 'bad'],
};

export const databaseHref = name => href(['databases', name]);

/** Undefined if the database has none. */
export const readArchive = async ({ name, id }, signal) =>
  (await api.get('/database-archives', { query: { database: name, project: null }, signal })).archives.find(one => one.id === id);

export const serves = ({ state }) => state === 'ready' || state === 'degraded';

export const isReadOnly = ({ room }) => room === 'low' || room === 'full';

export const stateBadges = database => h('span', { class: 'row' },
  badge(...STATES[database.state] ?? ['Unknown', 'warn']), isReadOnly(database) && badge('Read-only', 'bad'));

export const standbysOf = ({ copies }) => copies.filter(({ role }) => role === 'standby');

/** Counts those that serve and vote. */
export const copiesText = ({ state, copies, wantedCopies }) => state === 'unknown' ? '–'
  : `${copies.filter(({ role, votes }) => votes && ['primary', 'standby'].includes(role)).length} of ${wantedCopies}`;

export const sizeText = ({ sizeBytes }) => sizeBytes > 0 ? formatBytes(sizeBytes) : '–';

/** The greatest lag that is known. */
export function lagText(copies) {
  const bytes = Math.max(...copies.map(({ lagBytes }) => lagBytes));
  return bytes >= 0 ? formatBytes(bytes) : '–';
}
