/**
 * One deployment: its header, its update, and one tab. A tab is `async (view, live) => content`. `live` has the newest
 * `deployment`, `instances`, `staged` (instances), `history` and `troubles`.
 * `live.watch(draw)` calls `draw` now and after each reading. `live.may(role)` tells whether the caller has that role for it.
 */
import { DEFAULT_PROJECT, may, projectNames } from '../../access.js';
import { api, path } from '../../api.js';
import { navigate } from '../../links.js';
import { poll } from '../../live.js';
import { acceptDrops, button, errorState, h, notice, pageHeader, patch, tabs, timeAgo, toast } from '../../ui/index.js';
import { buildsCard } from '../builds/list.js';
import { projectLink } from '../projects/parts.js';
import { volumesCard } from '../volumes/list.js';
import { remove, restartAll, start, stop } from './actions.js';
import { pastCard } from './charts.js';
import { choosePackage, deployFiles } from './deploy.js';
import { entitiesTab } from './entities.js';
import { historyTab } from './history.js';
import { instancesTab } from './instances.js';
import { jobsTab } from './jobs.js';
import { logsTab } from './logs.js';
import { deploymentBadge, deploymentHref, projectOf, shortDigest, staleNotice } from './parts.js';
import { requestsTab } from './requests.js';
import { settingsTab } from './settings.js';
import { maintenanceNotice, trafficTab } from './traffic.js';
import { readTroubles, troubleNotice } from './troubles.js';
import { updatePanel } from './update.js';

const POLL_MILLIS = 2000;
const MAX_TROUBLES_SHOWN = 10;
const TABS = [
  { id: 'instances', label: 'Instances', show: instancesTab },
  { id: 'logs', label: 'Logs', show: logsTab },
  { id: 'requests', label: 'Requests', show: requestsTab, needs: role => role.urls },
  { id: 'traffic', label: 'Traffic', show: trafficTab, needs: role => role.urls?.length > 0 },
  { id: 'entities', label: 'Entities', show: entitiesTab, needs: role => role.kind === 'entity', grant: 'operator' },
  { id: 'jobs', label: 'Jobs', show: jobsTab },
  { id: 'builds', label: 'Builds', show: (view, live) => buildsCard(view, live.name) },
  { id: 'history', label: 'History', show: historyTab },
  { id: 'settings', label: 'Settings', show: settingsTab, grant: 'operator' },
];

export async function showDeployment(view) {
  const { name } = view.params;
  const [state, subtitle, actions, sections] = [h('span'), h('span'), h('div', { class: 'row' }), h('div')];
  const stale = staleNotice();
  view.root.append(pageHeader({
    title: name, crumbs: [{ label: 'Deployments', href: '#/deployments' }], badge: state, subtitle, actions,
  }));
  const live = await follow(name, view.signal, stale);
  const allowed = TABS.filter(tab => live.may(tab.grant ?? 'reader'));
  const current = allowed.find(tab => tab.id === view.query.tab) ?? TABS[0];
  const stopped = h('div', { class: 'live-slot' });
  const failing = h('div', { class: 'stack live-slot' });
  live.watch(() => {
    const { deployment, instances, history, troubles } = live;
    patch(state, deploymentBadge(deployment, instances, troubles, history.update));
    // The panel of the update tells of its failure.
    patch(failing, troubles.filter(({ kind }) => kind !== 'update').slice(0, MAX_TROUBLES_SHOWN)
      .map(trouble => troubleNotice(trouble, projectOf(deployment))));
    patch(subtitle,
      projectNames().some(project => project !== DEFAULT_PROJECT) && ['Project ', projectLink(projectOf(deployment)), ' · '],
      history.current > 0 && [`Version ${history.current} · package `, shortDigest(deployment.packageDigest), ' · '],
      'created ', timeAgo(deployment.createdAtMillis));
    patch(actions, !deployment.removing && live.may('operator') && [
      deployment.stopped ? button('Start', { icon: 'play', onclick: () => start(live) })
        : button('Stop', { icon: 'stop', onclick: () => void stop(live) }),
      !history.update && instances.length > 0 && !deployment.stopped
        && button('Restart', { icon: 'refresh', 'aria-label': `Restart ${name}`, onclick: () => void restartAll(live) }),
      live.may('owner') && button('Remove', { icon: 'trash', onclick: () => void remove(live) }),
      button('Update', {
        icon: 'upload', kind: !history.update && !history.staged && 'primary', onclick: () => choosePackage(name),
      }),
    ]);
    patch(stopped, deployment.missingSettings?.length > 0 && notice({
      tone: 'warn', title: 'It cannot start without these settings',
      actions: live.may('operator')
        && button('Open the settings', { small: true, href: deploymentHref(name, { tab: 'settings' }) }),
    }, deployment.missingSettings.join(', ')));
    const offered = allowed.filter(tab => tab === current || !tab.needs || deployment.roles.some(tab.needs));
    patch(sections, tabs(offered, current.id));
  });
  view.root.append(stale, stopped, maintenanceNotice(live), updatePanel(live), failing, sections);
  if (live.may('operator')) acceptDrops(view.root, files => deployFiles(files, name));
  const content = await current.show(view, live).catch(error => errorState(error, view.reload));
  view.root.append(...[content].flat(), ...current === TABS[0] ? [volumesCard(view, name), pastCard(view, live)] : []);
}

async function follow(name, signal, stale) {
  const base = path`/deployments/${name}`;
  const watchers = [];
  const instances = async staged =>
    (await api.get('/instances', { query: { deployment: name, staged, project: null }, signal })).instances;
  const live = {
    name, base,
    may: role => may(role, `deployment/${name}`, projectOf(live.deployment)),
    watch(draw) {
      watchers.push(draw);
      draw();
    },
  };

  async function read() {
    const [deployment, history, running, { troubles }] = await Promise.all([
      api.get(base, { signal }), api.get(`${base}/history`, { signal }), instances(false),
      readTroubles({ deployment: name, project: null }, signal)]);
    const staged = history.staged || history.update ? await instances(true) : [];
    Object.assign(live, { deployment, history, instances: running, staged, troubles });
    stale.show();
    watchers.forEach(draw => draw());
  }

  function onError(error) {
    if (error.code === 'DeploymentNotFound') {
      toast(`${name} has been removed.`);
      navigate('#/deployments', { replace: true });
    } else {
      stale.show(error);
    }
  }

  live.refresh = await poll(read, { signal, everyMillis: POLL_MILLIS, onError });
  return live;
}
