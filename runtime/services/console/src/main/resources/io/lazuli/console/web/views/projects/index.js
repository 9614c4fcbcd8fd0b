/** The projects, and one project with what it owns. */
import { DEFAULT_PROJECT, knownProjects, may, mayInCloud, readProjects } from '../../access.js';
import { ApiError } from '../../api.js';
import { href, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  badge, button, card, emptyState, formatBytes, formatNumber, h, pageHeader, patch, stat, stats, timeAgo, troubleBox,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import {
  changeProject, createProject, grantWildcard, move, otherOwnedProjects, purge, removeProject, revokeWildcard,
} from './dialogs.js';
import { networkBadge, networkCards } from './network.js';
import { projectLink } from './parts.js';
import { peopleCard } from './people.js';

const POLL_MILLIS = 5000;
const NEARLY_FULL = 0.9;
const KINDS = {
  deployment: 'Deployment', account: 'Account', database: 'Database', removed: 'Removed deployment', wildcard: 'Wildcard',
};

export const routes = { '/projects': showProjects, '/projects/:name': showProject };

export const search = async text => knownProjects().filter(({ name }) => name.includes(text.toLowerCase()))
  .map(({ name }) => ({ title: name, detail: 'Project', href: href(['projects', name]) }));

const formatMib = mib => formatBytes(mib * 2 ** 20);
const STORAGE_QUOTAS = [
  { label: 'Volumes', key: 'volumesMib', format: formatMib },
  { label: 'Snapshots', key: 'snapshotsMib', format: formatMib },
  { label: 'Images', key: 'imagesMib', format: formatMib },
  { label: 'Databases', key: 'databaseCount', format: formatNumber },
  { label: 'Size of databases', key: 'databasesMib', format: formatMib },
];
const sandboxBadge = ({ sandbox }) => sandbox ? badge('Sandbox', 'ok') : badge('No sandbox');
const use = (quota, format) => quota ? format(quota.used) + (quota.limit > 0 ? ` of ${format(quota.limit)}` : '') : '–';

async function showProjects(view) {
  const trouble = troubleBox();
  const list = pagedTable(view, {
    label: 'Projects', key: ({ name }) => name, empty: emptyState({ icon: 'project', title: 'You see no project' }),
    columns: [
      { title: 'Name', cell: ({ name }) => projectLink(name) },
      { title: 'Code runs in', cell: sandboxBadge },
      { title: 'Network', cell: networkBadge },
      { title: 'Deployments', align: 'right', cell: ({ deployments }) => formatNumber(deployments.length) },
      { title: 'Accounts', align: 'right', cell: ({ accounts }) => formatNumber(accounts.length) },
      { title: 'Instances', align: 'right', class: 'nowrap', cell: ({ instances }) => use(instances, formatNumber) },
      { title: 'Memory', align: 'right', class: 'nowrap', cell: ({ memoryMib }) => use(memoryMib, formatMib) },
    ],
  });
  view.root.append(pageHeader({
    title: 'Projects', subtitle: 'A project owns the deployments, accounts, databases and secrets of a team.',
    actions: mayInCloud('owner') && button('New project', {
      icon: 'plus', kind: 'primary',
      async onclick() {
        const name = await createProject();
        if (name && !view.signal.aborted) navigate(href(['projects', name]));
      },
    }),
  }));
  await poll(async () => {
    list.update(await readProjects(view.signal));
    patch(trouble);
  }, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(trouble, card({ flush: true }, list));
}

async function showProject(view) {
  const { name } = view.params;
  const owner = may('owner', `project/${name}`);
  const [state, subtitle, trouble] = [h('span'), h('span'), troubleBox()];
  const [instances, memory] = ['Instances', 'Memory'].map(label => stat({ label }));
  const stored = STORAGE_QUOTAS.map(quota => ({ ...quota, tile: stat({ label: quota.label }) }));
  const figures = stats(instances, memory);
  const network = networkCards(view);
  const people = owner ? [peopleCard(view, name)] : [];
  let project;
  const action = (label, row, run) => button(label, {
    small: true, 'aria-label': `${label} ${row.name}`, onclick: detached(() => run().then(refresh)),
  });
  const owned = pagedTable(view, {
    label: 'What it owns', key: row => `${row.kind}/${row.name}`,
    columns: [
      {
        title: 'Name',
        cell: row => row.kind === 'removed' || row.kind === 'wildcard' ? h('span', { class: 'wrap' }, row.name)
          : h('a', { class: 'wrap', href: href([row.kind === 'account' ? 'storage' : `${row.kind}s`, row.name]) }, row.name),
      },
      {
        title: 'Kind', class: 'wide',
        cell: row => [KINDS[row.kind], h('span', { class: 'muted' },
          row.own && ', which its roles get', row.kind === 'removed' && ', whose name it keeps',
          row.kind === 'wildcard' && ', below which only it may have routes')],
      },
      {
        actions: true,
        cell: row => owner && (row.kind === 'removed' ? action('Purge', row, () => purge(row.name))
          : row.kind === 'wildcard' ? mayInCloud('owner') && action('Revoke', row, () => revokeWildcard(name, row.name))
          : !row.own && row.kind !== 'database' && otherOwnedProjects(name).length > 0
            && action('Move', row, () => move(row.kind, row.name, name))),
      },
    ],
  });

  async function read() {
    project = (await readProjects(view.signal)).find(one => one.name === name);
    if (!project) throw new ApiError(404, 'ProjectNotFound', `You see no project '${name}'.`);
    patch(state, sandboxBadge(project), ' ', networkBadge(project));
    patch(subtitle, project.createdAtMillis > 0 ? ['Created ', timeAgo(project.createdAtMillis)]
      : 'It owns all that was never given to another project.');
    instances.update(figure(project.instances, formatNumber));
    memory.update(figure(project.memoryMib, formatMib));
    const shown = stored.filter(({ key }) => project[key]);
    shown.forEach(({ tile, key, format }) => tile.update(figure(project[key], format)));
    figures.replaceChildren(instances, memory, ...shown.map(({ tile }) => tile));
    owned.update([
      ...project.deployments.map(one => ({ kind: 'deployment', name: one })),
      ...project.accounts.map(one => ({ kind: 'account', name: one, own: one === project.account })),
      ...(project.databases ?? []).map(one => ({ kind: 'database', name: one })),
      ...(project.wildcards ?? []).map(one => ({ kind: 'wildcard', name: one })),
      ...project.removedDeployments.map(one => ({ kind: 'removed', name: one })),
    ]);
    await Promise.all([network, ...people].map(part => part.read(project)));
    patch(trouble);
  }

  const refresh = await poll(read, { signal: view.signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  const actions = [
    may('operator', `project/${name}`) && button('Secrets', { icon: 'lock', href: href(['secrets'], { of: name }) }),
    owner && name !== DEFAULT_PROJECT && button('Remove', {
      icon: 'trash', onclick: detached(async () => await removeProject(project) && navigate(href(['projects']))),
    }),
    mayInCloud('owner')
      && button('Grant a wildcard', { icon: 'link', onclick: detached(() => grantWildcard(name).then(refresh)) }),
    mayInCloud('owner')
      && button('Isolation and quotas', { icon: 'settings', onclick: detached(() => changeProject(project).then(refresh)) }),
  ];
  view.root.append(
    pageHeader({ title: name, subtitle, badge: state, crumbs: [{ label: 'Projects', href: href(['projects']) }], actions }),
    trouble, figures, card({ title: 'What it owns', flush: true }, owned),
    ...people.map(({ element }) => element), ...network.cards);
}

const figure = (quota, format) => !quota ? {} : {
  value: format(quota.used), hint: quota.limit > 0 ? `of at most ${format(quota.limit)}` : 'No limit',
  tone: quota.limit > 0 && quota.used >= NEARLY_FULL * quota.limit && 'warn',
};
