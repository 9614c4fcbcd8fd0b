import { api } from '../../api.js';
import { poll } from '../../live.js';
import {
  badge, card, emptyState, filterField, formatDuration, formatNumber, formatPercent, formatTime, h, notice, patch, plural, stat,
  stats, userText,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { pauseSwitch, staleNotice } from './parts.js';

const MAX_REQUESTS = 1000;

const statusTone = status => status >= 500 ? 'bad' : status >= 400 ? 'warn' : status >= 200 && status < 300 ? 'ok' : 'neutral';

const servedBy = ({ instance, staged, maintenance }) =>
  maintenance ? 'maintenance' : `${instance || '–'}${staged ? ' (staged)' : ''}`;

export async function requestsTab(view, live) {
  let requests = [];
  let marker = '';
  let serial = 0;
  const pause = pauseSwitch();
  const stale = staleNotice();
  const silent = h('div', { class: 'live-slot' });
  const [count, errors, median, slow] =
    ['Recent requests', 'Server errors', 'Median time', '95th percentile'].map(label => stat({ label }));
  const list = pagedTable(view, {
    label: 'Requests', key: request => request.serial,
    empty: emptyState({
      icon: 'events', title: 'No requests', text: 'Requests to its addresses appear here, if they match the filter.',
    }),
    columns: [
      { title: 'Request', cell: ({ method, path }) => h('span', { class: 'mono' }, `${method} `, userText(path)) },
      { title: 'Status', cell: ({ status }) => badge(status, statusTone(status)) },
      { title: 'Took', align: 'right', class: 'nowrap', cell: ({ durationMicros }) => formatDuration(durationMicros / 1000) },
      { title: 'Instance', class: 'nowrap', cell: servedBy },
      {
        title: 'Time', class: 'nowrap',
        cell: ({ atMillis }) => h('span', { title: formatTime(atMillis) }, formatTime(atMillis).slice(11)),
      },
      {
        title: 'Request id', hideOnPhone: true,
        cell: ({ requestId }) => h('span', { class: 'mono muted small request-id' }, requestId),
      },
    ],
  });

  function draw() {
    const words = (view.query.filter ?? '').toLowerCase().split(/\s+/);
    const shown = requests.filter(({ searched }) => words.every(word => searched.includes(word)));
    const millis = shown.map(request => request.durationMicros / 1000).sort((a, b) => a - b);
    const percentile = fraction => formatDuration(millis[Math.ceil(fraction * millis.length) - 1]);
    const failed = shown.filter(({ status, maintenance }) => status >= 500 && !maintenance).length;
    count.update({
      value: formatNumber(shown.length), hint: shown.length > 0 ? `since ${formatTime(shown.at(-1).atMillis)}` : '',
    });
    errors.update({
      value: formatNumber(failed), tone: failed > 0 && 'bad', hint: failed > 0 ? formatPercent(failed / shown.length) : '',
    });
    median.update({ value: percentile(0.5) });
    slow.update({ value: percentile(0.95) });
    list.update(shown);
  }

  async function read() {
    if (pause.paused) return;
    const page = await api.get(`${live.base}/requests`, { query: { marker, maxPerGateway: MAX_REQUESTS }, signal: view.signal });
    marker = page.nextMarker;
    const fresh = page.requests.map(one => ({
      ...one, serial: serial++,
      searched: `${one.method} ${one.path} ${one.status} ${servedBy(one)} ${one.requestId}`.toLowerCase(),
    }));
    requests = [...fresh.reverse(), ...requests].sort((a, b) => b.atMillis - a.atMillis).slice(0, MAX_REQUESTS);
    stale.show();
    patch(silent, page.silentGateways > 0
      && notice({ tone: 'warn' }, `${plural(page.silentGateways, 'gateway')} did not answer, so some requests are missing.`));
    if (fresh.length > 0 || requests.length === 0) draw();
  }

  const filter = filterField({
    label: 'Filter requests', placeholder: 'Path, status, instance or id', value: view.query.filter,
    onchange(text) {
      view.replaceQuery({ filter: text, page: null });
      draw();
    },
  });
  await poll(read, { signal: view.signal, onError: stale.show });
  return [
    stats(count, errors, median, slow), h('div', { class: 'toolbar' }, filter, h('span', { class: 'spacer' }), pause),
    stale, silent, card({ flush: true }, list),
  ];
}
