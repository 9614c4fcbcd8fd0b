import { badge, button, card, h, table, timeAgo } from '../../ui/index.js';
import { buildHref, commitName } from '../builds/parts.js';
import { rollBack } from './actions.js';
import { capitalized, imageName, shortDigest, stateBadge } from './parts.js';

const CAUSES = {
  deploy: 'Deploy', set: 'Change of settings', secret: 'New version of a secret', rollback: 'Rollback', stage: 'Staging',
  swap: 'Swap', restart: 'Restart',
};

export async function historyTab(view, live) {
  const standing = version => version === live.history.current ? badge('Live', 'info')
    : version === live.history.staged && badge('Staged');
  const canReturnTo = ({ version, outcome, cause }) =>
    outcome === 'succeeded' && cause !== 'stage' && version !== live.history.current && !live.history.update;
  const versions = table({
    label: 'Versions', key: ({ version }) => version, empty: 'No versions yet',
    columns: [
      { title: 'Version', class: 'nowrap', cell: ({ version }) => [`Version ${version} `, standing(version)] },
      { title: 'Made by', cell: ({ cause }) => CAUSES[cause] ?? cause },
      {
        title: 'Package',
        cell: ({ packageDigest, images = {}, build, commit }) => [shortDigest(packageDigest),
          build && h('div', { class: 'small' },
            h('a', { href: buildHref({ deployment: live.name, number: build }) }, `Build ${build}`),
            commit && [' of commit ', commitName(commit)]),
          ...Object.entries(images).map(([role, image]) => h('div', { class: 'muted small' }, `${role}: `, imageName(image)))],
      },
      { title: 'When', class: 'nowrap', cell: ({ atMillis }) => timeAgo(atMillis) },
      {
        title: 'Outcome',
        cell: ({ outcome, error }) =>
          h('div', outcome === 'running' ? badge('Under way', 'info') : stateBadge(capitalized(outcome)),
            error && h('div', { class: 'muted small wrap instance-error' }, error)),
      },
      {
        actions: true,
        cell: entry => live.may('operator') && canReturnTo(entry) && button('Roll back', {
          icon: 'undo', small: true, 'aria-label': `Roll back to version ${entry.version}`,
          onclick: () => void rollBack(live, entry),
        }),
      },
    ],
  });
  live.watch(() => versions.update(live.history.versions.toReversed()));
  return card({
    title: 'Versions', subtitle: 'The last ten, among them always the last two that were live.', flush: true,
  }, versions);
}
