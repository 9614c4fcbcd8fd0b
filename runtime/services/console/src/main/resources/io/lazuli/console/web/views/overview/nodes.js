/** The nodes with their duties and load. */
import { href } from '../../links.js';
import { badge, formatBytes, formatDuration, formatPercent, h, plural, progress, table, userText } from '../../ui/index.js';
import { formatRate } from './charts.js';
import { isGone } from './issues.js';

const TONES = { up: 'ok', waiting: 'warn', joining: 'info', leaving: 'warn', unreachable: 'bad', down: 'bad' };
const HIGH = 0.8;
const CRITICAL = 0.95;

const capital = word => word[0].toUpperCase() + word.slice(1);
const nothing = () => h('span', { class: 'muted' }, '–');

/** `element.show(status, load, instances)` brings it up to date. `load` may be missing, or lack nodes. */
export function nodeTable() {
  const element = table({
    label: 'Nodes', key: node => node.id,
    columns: [
      { title: 'Node', cell: name },
      { title: 'State', cell: state },
      { title: 'CPU', class: 'gauge',
        cell: ({ id, load }) => gauge(`CPU of ${id}`, load?.cpu, `of ${plural(load?.cores, 'core')}`) },
      { title: 'Heap', class: 'gauge', cell: ({ id, load }) => gauge(`Heap of ${id}`, load?.heapBytes / load?.maxHeapBytes,
        `of ${formatBytes(load?.maxHeapBytes)}`) },
      { title: 'Disk', class: 'gauge',
        cell: ({ id, load }) => gauge(`Disk of ${id}`, 1 - load?.diskFreeBytes / load?.diskTotalBytes,
        `${formatBytes(load?.diskFreeBytes)} free`) },
      { title: 'Requests/s', align: 'right', cell: ({ load, roles }) => load?.storage && roles.includes('edge')
        ? formatRate(load.storage.requestsPerSecond + load.web.requestsPerSecond) : nothing() },
      { title: 'Instances', align: 'right', cell: node => node.roles.includes('compute') && !isGone(node)
        ? node.instances : nothing() },
      { title: 'Leads', align: 'right', cell: ({ leads }) => leads.length === 0 ? nothing()
        : h('a', { href: href(['partitions']), title: `Raft groups ${leads.join(', ')}` }, plural(leads.length, 'group')) },
    ],
  });
  element.show = (status, load, instances) => element.update(status.nodes
    .toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
    .map(node => ({
      ...node, load: isGone(node) ? undefined : load?.nodes.find(figures => figures.id === node.id),
      leads: status.groups.filter(group => group.leader === node.id).map(group => group.group),
      instances: instances.filter(instance => instance.node === node.id).length,
    })));
  return element;
}

const name = node => [h('strong', { title: node.endpoints.cluster }, userText(node.id)),
  h('div', { class: 'muted small nowrap' }, node.roles.join(', '))];

function state(node) {
  const upMillis = Date.now() - node.startedAtMillis;
  return [badge(capital(node.state), TONES[node.state]), node.state === 'up' && node.startedAtMillis > 0
    && h('div', { class: 'muted small nowrap' }, upMillis < 60_000 ? 'just started' : `for ${formatDuration(upMillis)}`)];
}

const gauge = (label, fraction, note) => !Number.isFinite(fraction) ? nothing() : [
  h('div', { class: 'gauge-text' }, h('span', formatPercent(fraction)), h('span', { class: 'muted' }, note)),
  progress({ label, value: fraction, tone: fraction >= CRITICAL ? 'bad' : fraction >= HIGH ? 'warn' : 'info' })];
