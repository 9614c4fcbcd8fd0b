import { mayWithSome } from '../../access.js';
import { api } from '../../api.js';
import { poll } from '../../live.js';
import { acceptDrops, button, card, emptyState, filterField, h, pageHeader, plural, timeAgo } from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { projectColumn } from '../projects/parts.js';
import { choosePackage, deployFiles, packageZone } from './deploy.js';
import { address, deploymentBadge, deploymentHref, projectOf, readiness, staleNotice } from './parts.js';
import { readTroubles } from './troubles.js';

const POLL_MILLIS = 3000;
const MAX_ROLES_SHOWN = 4;

export async function showList(view) {
  const { signal } = view;
  const deploys = mayWithSome('operator', 'project');
  let deployments = [];
  let instances = new Map();
  let troubles = new Map();
  const list = pagedTable(view, {
    label: 'Deployments', key: ({ name }) => name, empty: emptyState({ icon: 'search', title: 'No deployment matches' }),
    columns: [
      {
        title: 'Name', cell: ({ name, roles }) => [h('a', { href: deploymentHref(name), class: 'wrap' }, name), roleNames(roles)],
      },
      ...projectColumn(projectOf),
      { title: 'State', cell: one => deploymentBadge(one, instances.get(one.name) ?? [], troubles.get(one.name) ?? []) },
      { title: 'Ready', class: 'nowrap', cell: readyText },
      { title: 'Address', cell: mainAddress },
      { title: 'Created', class: 'nowrap', hideOnPhone: true, cell: ({ createdAtMillis }) => timeAgo(createdAtMillis) },
    ],
  });
  const filter = filterField({
    label: 'Filter deployments', value: view.query.filter,
    onchange(text) {
      view.replaceQuery({ filter: text, page: null });
      draw();
    },
  });
  const some = h('div', { class: 'stack' }, h('div', { class: 'toolbar' }, filter), card({ flush: true }, list));
  const none = card({}, emptyState({
    icon: 'deployment', title: 'Nothing is deployed yet',
    text: deploys && ['Drop a package below, or try a sample with ', h('code', 'lazuli deploy guestbook'), '.'],
    action: button('How to write a role', { icon: 'book', href: '#/manual/write-a-role' }),
  }));
  const stale = staleNotice();

  function draw() {
    const text = (view.query.filter ?? '').trim().toLowerCase();
    list.update(deployments.filter(({ name, roles }) => name.includes(text) || roles.some(role => role.name.includes(text))));
    some.hidden = deployments.length === 0;
    none.hidden = !some.hidden;
  }

  async function read() {
    const [listed, work] = await Promise.all([api.get('/deployments', { signal }), readTroubles({}, signal)]);
    deployments = listed.deployments;
    troubles = Map.groupBy(work.troubles, trouble => trouble.deployment);
    const allReady = deployments.map(readiness).every(({ ready, wanted }) => ready >= wanted);
    const found = allReady ? [] : (await api.get('/instances', { signal })).instances;
    instances = Map.groupBy(found, instance => instance.deployment);
    stale.show();
    draw();
  }

  view.root.append(pageHeader({
    title: 'Deployments', subtitle: 'The code that this cloud runs.',
    actions: deploys && button('Deploy', { icon: 'upload', kind: 'primary', onclick: () => choosePackage() }),
  }));
  await poll(read, { signal, everyMillis: POLL_MILLIS, onError: stale.show });
  view.root.append(stale, some, none);
  if (!deploys) return;
  view.root.append(packageZone(files => deployFiles(files), { compact: true }));
  acceptDrops(view.root, files => deployFiles(files));
}

const roleNames = roles => h('div', { class: 'muted small wrap' },
  roles.length > MAX_ROLES_SHOWN ? plural(roles.length, 'role') : roles.map(role => role.name).join(', '));

function readyText(deployment) {
  const { ready, wanted } = readiness(deployment);
  return wanted === 0 ? '–' : `${ready} of ${wanted}`;
}

function mainAddress({ roles }) {
  const url = roles.find(role => role.name === 'web')?.urls?.[0] ?? roles.flatMap(role => role.urls ?? [])[0];
  return url ? address(url) : '–';
}
