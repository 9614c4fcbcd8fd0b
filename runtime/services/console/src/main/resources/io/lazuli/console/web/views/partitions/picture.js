/** For each node the Raft groups that it leads, and in each group a tile for each partition. All areas have one scale. */
import { badge, formatPercent, h, patch, plural, progress, userText } from '../../ui/index.js';
import { entriesOf, keysOf, KINDS, MEASURES } from './ranges.js';
import { sum, treemap } from './treemap.js';

const MAX_TILES = 48;
const MAX_HEIGHT_PX = 340;
const MIN_HEIGHT_PX = 64;
/** The least part of its group that a tile takes, so that empty partitions show. */
const MIN_SHARE = 0.012;
const LABEL_WIDTH_PX = 56;
const LINE_HEIGHT_PX = 22;

/** `element.show(status, ranges, measure)` draws it. It follows its width until the signal aborts. */
export function picture(signal) {
  const element = h('div', { class: 'partition-nodes' });
  let draw = () => {};
  element.show = (status, ranges, measure) => {
    const nodes = nodesOf(status, ranges, measure);
    const total = sum(nodes.map(node => node.value));
    const busiest = Math.max(...nodes.map(node => node.value));
    draw = () => {
      const widthPx = element.querySelector('.card-head')?.clientWidth || element.clientWidth || MAX_HEIGHT_PX;
      patch(element, nodes.map(node => nodeCard(node, { total, busiest, measure, widthPx })));
    };
    draw();
  };
  const observer = new ResizeObserver(() => requestAnimationFrame(draw));
  observer.observe(element);
  signal.addEventListener('abort', () => observer.disconnect());
  return element;
}

function nodesOf(status, ranges, measure) {
  const byGroup = Map.groupBy(ranges, range => range.group);
  const groups = status.groups.map(({ group, leader }) => {
    const own = (byGroup.get(group) ?? []).toSorted((a, b) => (b[measure] ?? 0) - (a[measure] ?? 0));
    return { group, leader, ranges: own, value: valueOf(own, measure) };
  });
  const nodes = status.nodes.filter(node => node.roles.includes('storage'))
    .toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }));
  const leaderless = groups.some(group => !group.leader) ? [{ id: null }] : [];
  return [...leaderless, ...nodes].map(node => {
    const led = groups.filter(group => group.leader === node.id);
    return { ...node, groups: led, value: sum(led.map(group => group.value)) };
  });
}

const valueOf = (ranges, measure) => sum(ranges.map(range => range[measure] ?? 0));

function nodeCard({ id, state, groups, value }, scale) {
  const share = scale.total > 0 ? value / scale.total : 0;
  return h('section', { class: 'card' },
    h('div', { class: 'card-head' },
      h('div', { class: 'row' }, h('h2', userText(id ?? 'No leader')), state !== 'up' && badge(state ?? 'unavailable', 'bad')),
      h('div', h('strong', MEASURES[scale.measure].format(value)), h('span', { class: 'muted' }, ` · ${formatPercent(share)}`))),
    h('div', { class: 'card-body' }, progress({ label: `Share of ${id ?? 'groups without a leader'}`, value: share }),
      groups.length === 0 ? h('p', { class: 'muted' }, 'Leads no group.') : groups.map(group => groupMap(group, scale))));
}

function groupMap({ group, ranges, value }, { busiest, measure, widthPx }) {
  const heightPx = Math.round(Math.max(MIN_HEIGHT_PX, MAX_HEIGHT_PX * (busiest > 0 ? value / busiest : 0.4)));
  const shown = ranges.length > MAX_TILES ? ranges.slice(0, MAX_TILES - 1) : ranges;
  const others = ranges.slice(shown.length);
  const tiles = [...shown.map(range => ({ range, value: range[measure] })), ...others.length > 0
    ? [{ value: valueOf(others, measure) }] : []]
    .map(tile => ({ ...tile, weight: Math.max(tile.value ?? 0, value * MIN_SHARE) || 1 })).sort((a, b) => b.weight - a.weight);
  const pieces = treemap(tiles.map(tile => tile.weight), widthPx, heightPx);
  const percent = (part, whole) => `${(100 * part / whole).toFixed(2)}%`;
  return h('div',
    h('div', { class: 'group-head' }, h('h3', `Group ${group}`),
      h('span', { class: 'muted small' }, plural(ranges.length, 'partition'))),
    ranges.length > 0
      && h('div', { class: 'treemap', style: { height: `${heightPx}px` } }, tiles.map(({ range, value: own }, i) => {
      const { x, y, width, height } = pieces[i];
      const style = {
        left: percent(x, widthPx), top: percent(y, heightPx), width: percent(width, widthPx), height: percent(height, heightPx),
        '--tile': range ? KINDS[range.kind].color : 'var(--series-8)',
      };
      const lines = [h('strong', range?.name ?? `${others.length} more`), own === undefined
        ? entriesOf(range) : MEASURES[measure].format(own),
        range && keysOf(range)].filter(Boolean).slice(0, width < LABEL_WIDTH_PX ? 0 : Math.floor(height / LINE_HEIGHT_PX));
      const label = range ? describe(range) : `${others.length} smaller partitions; the table lists them`;
      return h(range ? 'a' : 'div', { class: 'tile', style, href: range?.href, title: label },
        lines.map(line => h('span', { class: 'truncate', 'aria-hidden': true }, line)), h('span', { class: 'sr-only' }, label));
    })));
}

const describe = range => [`${KINDS[range.kind].name} ${range.account}/${range.name}`, keysOf(range), entriesOf(range),
  range.kind !== 'queues' && `${MEASURES.bytes.format(range.bytes)}, ${MEASURES.requests.format(range.requests)}`].filter(Boolean)
    .join(', ');
