/** Where the visitors of a deployment go: the live and the staged version side by side, the share, and maintenance. */
import { api } from '../../api.js';
import { poll } from '../../live.js';
import {
  badge, button, card, confirmDestroy, field, formatDuration, formatNumber, formatPercent, formDialog, h, notice, patch, plural,
  table,
} from '../../ui/index.js';
import { begun } from './actions.js';
import { staleNotice } from './parts.js';

const POLL_MILLIS = 2000;
const SUGGESTED_PERCENT = 10;

const figure = (title, cell) => ({ title, align: 'right', class: 'nowrap', cell });
const time = (title, key) => figure(title, side => side[key] === null ? '–' : formatDuration(side[key] / 1000));

const COLUMNS = [
  { title: 'Version', class: 'nowrap', cell: ({ version, label, tone }) => [`Version ${version} `, badge(label, tone)] },
  figure('Share', ({ percent }) => `${percent}%`),
  figure('Requests', ({ requests }) => formatNumber(requests)),
  figure('Server errors', ({ errors, requests }) =>
    errors > 0 ? badge(`${formatNumber(errors)} · ${formatPercent(errors / requests)}`, 'bad') : '0'),
  time('Median time', 'p50Micros'), time('95th percentile', 'p95Micros'), time('99th percentile', 'p99Micros'),
];

export async function trafficTab(view, live) {
  const stale = staleNotice();
  const warnings = h('div', { class: 'stack live-slot' });
  const [period, maintenance] = [h('span'), h('p')];
  const [shareActions, maintenanceActions] = [h('div', { class: 'row' }), h('div', { class: 'row' })];
  const list = table({ label: 'Live and staged version', columns: COLUMNS, key: side => side.label });

  async function read() {
    const traffic = await api.get(`${live.base}/traffic`, { signal: view.signal });
    stale.show();
    list.update(sides(traffic));
    patch(period, `Requests of visitors in the last ${traffic.recent.windowSeconds / 60} minutes, at all gateways.`,
      !traffic.stagedVersion && ' Stage a version to give it a share.');
    patch(warnings, warningsOf(traffic, live).map(text => notice({ tone: 'warn' }, text)));
    patch(maintenance, traffic.maintenance ? `On, with ${plural(traffic.gateways.requestsUnderWay, 'request')} still under way.`
      : 'Off. In maintenance, visitors get a page that asks them to come back later.');
  }

  await poll(read, { signal: view.signal, everyMillis: POLL_MILLIS, onError: stale.show });
  live.watch(() => {
    const mayChange = live.may('operator') && !live.deployment.removing;
    patch(shareActions, mayChange && live.history.staged && [
      live.deployment.stagedPercent && button('Send all to live', { icon: 'undo', onclick: () => setShare(live, 0) }),
      button('Set the share', { onclick: () => void chooseShare(live) }),
    ]);
    patch(maintenanceActions, mayChange && !live.deployment.maintenance
      && button('Begin maintenance', { icon: 'pause', onclick: () => void beginMaintenance(live) }));
  });
  return [
    stale, warnings, card({ title: 'Live and staged', subtitle: period, actions: shareActions, flush: true }, list),
    card({ title: 'Maintenance', actions: maintenanceActions }, maintenance),
  ];
}

const sides = ({ liveVersion, stagedVersion, stagedPercent, recent }) => [
  { label: 'Live', tone: 'ok', version: liveVersion, percent: 100 - stagedPercent, ...recent.live },
  { label: 'Staged', tone: 'info', version: stagedVersion, percent: stagedPercent, ...recent.staged },
].filter(side => side.version);

const warningsOf = ({ stagedPercent, gateways: { behind, silent, unreachable } }, live) => [
  behind > 0 && `The last change has yet to reach ${plural(behind, 'gateway')}.`,
  silent + unreachable > 0 && `${plural(silent + unreachable, 'gateway')} did not answer, and may serve visitors as before.`,
  stagedPercent > 0 && !live.staged.some(({ state }) => state === 'Ready')
    && 'No staged instance is ready, so the live version gets all requests.',
].filter(Boolean);

async function setShare(live, stagedPercent, version) {
  await api.put(`${live.base}/traffic`, {}, { query: { stagedPercent, version } });
  begun(live, `The staged version gets ${stagedPercent}% of the visitors.`);
}

function chooseShare(live) {
  const { staged } = live.history;
  return formDialog({
    title: `Send visitors to version ${staged}`, submit: 'Apply',
    fields: [field({
      label: 'Share in percent', name: 'percent', type: 'number', min: 0, max: 100, required: true,
      value: live.deployment.stagedPercent ?? SUGGESTED_PERCENT,
      hint: 'Each browser stays on its side. A swap or a discard ends the share.',
    })],
    onsubmit: ({ percent }) => setShare(live, percent, staged),
  });
}

const beginMaintenance = live => confirmDestroy({
  title: `Put ${live.name} into maintenance?`, submit: 'Begin',
  text: 'Its visitors get the maintenance page, and their streams are closed.',
  recovery: 'Its roles and jobs keep running. You can end it at any time.',
  async action() {
    await api.put(`${live.base}/maintenance`, {});
    begun(live, 'The maintenance begins.');
  },
});

async function endMaintenance(live) {
  await api.delete(`${live.base}/maintenance`);
  begun(live, 'The maintenance ends.');
}

/** Stands above all tabs while visitors are turned away. */
export function maintenanceNotice(live) {
  const element = h('div', { class: 'live-slot' });
  live.watch(() => patch(element, live.deployment.maintenance && notice({
    tone: 'warn', title: 'It is in maintenance',
    actions: live.may('operator') && button('End maintenance', { small: true, onclick: () => endMaintenance(live) }),
  }, 'Its visitors get the maintenance page.')));
  return element;
}
