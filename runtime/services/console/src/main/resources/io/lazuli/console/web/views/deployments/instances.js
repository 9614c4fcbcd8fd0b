import { may } from '../../access.js';
import {
  badge, button, card, emptyState, formatBytes, formatNumber, h, notice, patch, plural, sentence, table, timeAgo,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { restart, scale } from './actions.js';
import { blobsCard } from './blobs.js';
import {
  address, deploymentHref, entitiesHref, imageName, instanceName, isTroubled, projectOf, roleKind, stateBadge, workflowsHref,
} from './parts.js';
import { isAsleep, scalingCards, setRule } from './scaling.js';

const addresses = ({ urls, endpoints = [] }) => h('div', { class: 'role-addresses' },
  [...urls, ...endpoints.flatMap(endpoint => endpoint.urls)].map(url => h('div', address(url))));

export async function instancesTab(view, live) {
  const logsHref = instance => deploymentHref(live.name, { tab: 'logs', instance: instanceName(instance) });
  const roles = table({
    label: 'Roles', key: ({ name }) => name, empty: 'No roles yet',
    columns: [
      {
        title: 'Role',
        cell: ({ name, image }) =>
          [h('span', { class: 'wrap' }, name), image && h('div', { class: 'muted small' }, imageName(image))],
      },
      { title: 'Kind', cell: roleKind },
      { title: 'Ready', class: 'nowrap', cell: readyText },
      { title: 'Addresses', cell: role => role.urls?.length ? addresses(role) : '–' },
      {
        actions: true,
        cell: ({ name, kind, scaling }) => kind === 'job'
          ? button('Runs', { small: true, href: deploymentHref(live.name, { tab: 'jobs' }) })
          : [
            kind === 'workflow' && may('operator', `project/${projectOf(live.deployment)}`) && button('Runs', {
              small: true, kind: 'quiet', 'aria-label': `Runs of ${name}`, href: workflowsHref(live.name, name),
            }),
            kind === 'entity' && live.may('operator') && button('Keys', {
              small: true, kind: 'quiet', 'aria-label': `Keys of ${name}`, href: entitiesHref(live.name, name),
            }),
            !scaling && live.may('operator') && button('Set a rule', {
              small: true, kind: 'quiet', 'aria-label': `Set a rule for ${name}`, onclick: () => void setRule(live, name),
            }),
            live.may('operator')
              && button('Scale', { small: true, 'aria-label': `Scale ${name}`, onclick: () => void scale(live, name) }),
          ],
      },
    ],
  });
  const none = h('div');
  const instances = pagedTable(view, {
    label: 'Instances', key: instance => `${instanceName(instance)} ${instance.staged} ${instance.version}`,
    empty: none,
    columns: [
      {
        title: 'Instance', cell: instance =>
          [h('span', { class: 'wrap' }, instanceName(instance)), instance.staged && [' ', badge('Staged')]],
      },
      { title: 'State', cell: instance => h('div', stateBadge(instance.done ? 'Done' : instance.state), lastError(instance)) },
      { title: 'Since', class: 'nowrap', cell: ({ sinceMillis }) => timeAgo(sinceMillis) },
      { title: 'Node', class: 'nowrap', cell: ({ node, pid }) => h('span', { title: pid && `Process ${pid}` }, node ?? '–') },
      { title: 'Version', align: 'right', cell: ({ version }) => version ?? '–' },
      { title: 'CPU', align: 'right', cell: instance => use(instance, formatNumber(instance.cpuMillicores / 1000, 2), 'Cores') },
      {
        title: 'Memory', align: 'right', class: 'nowrap',
        cell: instance => use(instance, formatBytes(instance.residentBytes), 'Resident memory'),
      },
      { title: 'Restarts', align: 'right', cell: ({ restartCount }) => restartCount },
      {
        actions: true,
        cell: instance => [
          button('Logs', {
            small: true, kind: 'quiet', 'aria-label': `Logs of ${instanceName(instance)}`, href: logsHref(instance),
          }),
          !instance.staged && live.may('operator') && button('Restart', {
            small: true, kind: 'quiet', 'aria-label': `Restart ${instanceName(instance)}`,
            onclick: () => void restart(live, instance),
          }),
        ],
      },
    ],
  });
  const trouble = h('div', { class: 'live-slot' });
  live.watch(() => {
    const all = [...live.instances, ...live.staged.map(instance => ({ ...instance, staged: true }))];
    const [first, ...others] = all.filter(isTroubled);
    roles.update(live.deployment.roles);
    instances.update(all);
    patch(none, emptyState({
      icon: 'deployment', title: 'No instances', text: live.deployment.roles.some(isAsleep)
        ? 'A scale rule starts them when there is work.' : 'It is stopped, scaled to 0, or has only jobs.',
    }));
    patch(trouble, first && notice({
      tone: 'bad', actions: button('Show its log', { small: true, href: logsHref(first) }),
      title: others.length ? `${instanceName(first)} and ${plural(others.length, 'other instance')} do not work`
        : `${instanceName(first)} does not work`,
    }, h('span', { class: 'wrap' }, sentence(first.lastError || `Its state is ${first.state}`))));
  });
  const [rules, decisions] = scalingCards(live);
  return [
    trouble, card({ title: 'Roles', flush: true }, roles), blobsCard(live), rules,
    card({ title: 'Instances', flush: true }, instances), decisions,
  ];
}

const readyText = role => role.kind === 'job' ? '–'
  : isAsleep(role) ? h('span', { title: 'Its rule starts an instance when there is work' }, badge('Asleep'))
    : `${role.ready} of ${role.instances}`;

const use = ({ residentBytes, sharedBy }, text, what) => residentBytes === undefined ? '–'
  : h('span', { title: sharedBy ? `${what}: its share of a role host with ${sharedBy} instances` : what }, text);

const lastError = ({ state, lastError: text }) => text
  && h('div', { class: 'muted small wrap instance-error' }, state === 'Ready' && 'Last error: ', text);
