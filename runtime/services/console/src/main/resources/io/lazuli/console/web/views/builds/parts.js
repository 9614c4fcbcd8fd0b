/** What several views of builds show alike. */
import { may } from '../../access.js';
import { api, path } from '../../api.js';
import { href } from '../../links.js';
import { button, confirmDestroy, formatDuration, h } from '../../ui/index.js';
import { shortDigest } from '../deployments/parts.js';

export const buildsHref = ({ deployment, project }) => href(['builds', deployment], { project });

export const buildHref = ({ deployment, number, project }) => href(['builds', deployment, number], { project });

export const commitName = commit =>
  h('span', shortDigest(commit), commit.endsWith('-dirty') && h('span', { class: 'muted small nowrap' }, ' with changes'));

export const durationOf = ({ startedAtMillis, endedAtMillis }) =>
  formatDuration(startedAtMillis && Math.max(0, (endedAtMillis ?? Date.now()) - startedAtMillis));

/** Nothing if the build has ended, or if the caller may not stop it. */
export function stopButton({ deployment, number, project, endedAtMillis }, refresh, options) {
  const label = `Stop build ${number} of ${deployment}`;
  const stop = () => confirmDestroy({
    title: `${label}?`, submit: 'Stop', recovery: 'The deployment stays as it is. Deploy again to build again.',
    async action() {
      await api.post(path`/deployments/${deployment}/builds/${number}/stop`, undefined, { query: { project } });
      await refresh();
    },
  });
  return !endedAtMillis && may('operator', `deployment/${deployment}`, project)
    && button('Stop', { icon: 'stop', 'aria-label': label, onclick: () => void stop(), ...options });
}
