/** Names, addresses and states of volumes. The parameters of a route serve as a volume too. */
import { path } from '../../api.js';
import { href } from '../../links.js';
import { badge, formatTime } from '../../ui/index.js';

const STATES = {
  new: ['New'], 'in-use': ['In use', 'ok'], unused: ['Unused'], moving: ['Moving', 'info'], removed: ['Removed, kept for good'],
  waiting: ['Waiting for its node', 'bad'], lost: ['Lost', 'bad'], 'over-size': ['Over its size', 'bad'],
};

const segments = ({ deployment, role, index, name }) => [deployment, role, index, name];

export const fullName = volume => segments(volume).join('/');

export const volumeHref = volume => href(['volumes', ...segments(volume)]);

export const filesHref = (volume, number, directory) => href(['volumes', ...segments(volume), number], { path: directory });

export const apiPath = ({ deployment, role, index, name }) => path`/deployments/${deployment}/volumes/${role}/${index}/${name}`;

export const stateBadge = ({ state, expiresAtMillis }) => state === 'removed' && expiresAtMillis
  ? badge(`Removed, kept until ${formatTime(expiresAtMillis).split(' ')[0]}`, 'warn') : badge(...STATES[state] ?? [state]);
