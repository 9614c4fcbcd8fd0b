import { showsSeveralProjects } from '../../access.js';
import { api, path } from '../../api.js';
import { poll } from '../../live.js';
import { button, card, emptyState, h, patch, timeAgo, troubleBox } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { stateBadge } from '../deployments/parts.js';
import { buildHref, buildsHref, commitName, durationOf, stopButton } from './parts.js';

const POLL_MILLIS = 3000;

/** The latest builds of one deployment or, without a name, of all. */
export async function buildsCard(view, name, project) {
  const list = pagedTable(view, {
    label: 'Builds', key: buildHref, param: 'builds',
    empty: emptyState({
      icon: 'build', title: 'No builds yet', action: button('Read how to build', { href: '#/manual/builds' }),
      text: ['The cloud builds a folder for ', h('code', 'lazuli deploy . --build'), '.'],
    }),
    columns: [
      { title: 'Build', class: 'nowrap', cell: build => h('a', { href: buildHref(build) }, `Build ${build.number}`) },
      !name && { title: 'Deployment', cell: build => h('a', { href: buildsHref(build) }, build.deployment) },
      !name && showsSeveralProjects() && { title: 'Project', cell: build => build.project },
      {
        title: 'State',
        cell: ({ state, reason }) =>
          h('div', stateBadge(state), reason && h('div', { class: 'muted small wrap instance-error' }, reason)),
      },
      { title: 'Recipe', cell: ({ recipe }) => recipe },
      { title: 'Commit', cell: ({ commit }) => commit && commitName(commit) },
      { title: 'Started', class: 'nowrap', cell: ({ createdAtMillis }) => timeAgo(createdAtMillis) },
      { title: 'Duration', align: 'right', cell: durationOf },
      { actions: true, cell: build => stopButton(build, () => refresh(), { small: true }) },
    ].filter(Boolean),
  });
  const trouble = troubleBox();
  const { signal } = view;
  const refresh = await poll(async () => {
    const { builds } = await (name ? api.get(path`/deployments/${name}/builds`, { query: { project }, signal })
      : api.get('/builds', { signal }));
    list.update(builds);
    patch(trouble);
  }, { signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  return [trouble, card({ flush: true }, list)];
}
