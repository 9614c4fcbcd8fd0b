/** The past of a deployment: its requests, and for each role its load beside its instances. */
import { card, h } from '../../ui/index.js';
import { FIGURES, followPast, pastChart } from '../charts/past.js';

/** The charts are built anew when an update changes the roles, or when a role turns out to read a queue. */
export function pastCard(view, live) {
  const source = followPast(view, `${live.base}/charts`, { main: past => past.total });
  const body = h('div', { class: 'stack' });
  let layout;
  let drawn;

  function build() {
    const roles = live.deployment.roles.map(({ name, kind, urls }) => ({
      name, kind, web: Boolean(urls),
      queue: kind === 'queue' || Boolean(source.past?.roles[name]?.some?.(point => point.queueLength !== undefined)),
    }));
    if (JSON.stringify(roles) === layout) return;
    layout = JSON.stringify(roles);
    drawn?.abort();
    drawn = new AbortController();
    const signal = AbortSignal.any([view.signal, drawn.signal]);
    body.replaceChildren(...[
      roles.some(role => role.web) ? totalCharts(source, live.name, signal) : [],
      ...roles.map(role => roleCharts(source, role, signal)),
    ].flat());
  }

  live.watch(build);
  source.watch(build);
  return card({ title: 'Load', subtitle: source.note, actions: source.choice }, body);
}

function totalCharts(source, name, signal) {
  const points = past => past.total;
  const draw = (figure, lines) => pastChart(source, figure, lines.map(line => ({ points, ...line })), { of: name, signal });
  return h('div', { class: 'past-charts' },
    draw(FIGURES.requests, [{ label: 'All roles' }]),
    draw(FIGURES.errors, [{ label: 'All roles', color: '--bad' }]),
    draw({ ...FIGURES.latency, unit: '' }, [{ label: '99th percentile' }, { label: 'Median', field: 'p50Millis' }]));
}

function roleCharts(source, { name, kind, web, queue }, signal) {
  const points = past => Object.hasOwn(past.roles, name) ? past.roles[name] : [];
  const draw = (figure, peak) => pastChart(source, figure,
    [{ label: 'Mean', points }, ...peak ? [{ label: 'Peak', points, field: peak }] : []], { of: `role ${name}`, signal });
  return [
    h('div', { class: 'past-role' }, h('h3', name), h('span', { class: 'muted small' }, `${kind} role`)),
    h('div', { class: 'past-charts' },
      web && draw(FIGURES.requests), queue && draw(FIGURES.queue, 'peakQueueLength'),
      draw(FIGURES.instances, 'peakInstances'), draw(FIGURES.cpu), draw(FIGURES.memory)),
  ];
}
