/** How data and requests are spread over the nodes, as a picture or as a table. */
import { api } from '../../api.js';
import { href } from '../../links.js';
import { latest, poll, subscribe } from '../../live.js';
import {
  badge, button, card, emptyState, filterField, formatNumber, h, loadingState, loadStyles, notice, pageHeader, pager, patch,
    plural,
  segmented, sentence, table, userText,
} from '../../ui/index.js';
import { picture } from './picture.js';
import { keysOf, KINDS, MAX_NAMES, MEASURES, readRanges } from './ranges.js';

await loadStyles(new URL('partitions.css', import.meta.url));

const POLL_MILLIS = 10_000;
const PAGE_SIZE = 100;

const swatch = kind => h('i', { class: 'swatch', style: { background: KINDS[kind].color } });

const COLUMNS = [
  { title: 'Name', cell: range => [h('a', { class: 'wrap', href: range.href }, range.name),
    h('div', { class: 'muted small' }, swatch(range.kind), `${KINDS[range.kind].name} in ${range.account}`)] },
  { title: 'Keys',
    cell: range => [userText(keysOf(range) || 'all'), range.state !== 'live' && [' ', badge(range.state, 'info')]] },
  { title: 'Node', cell: range => range.node ?? badge('No leader', 'bad') },
  { title: 'Group', align: 'right', cell: range => range.group },
  ...['entries', 'bytes', 'requests'].map(name =>
    ({ title: MEASURES[name].label, align: 'right', cell: range => MEASURES[name].format(range[name]) })),
];

export const routes = { '/partitions': partitions };

async function partitions(view) {
  const { query, signal } = view;
  const asTable = query.as === 'table';
  const measure = Object.hasOwn(MEASURES, query.by ?? '') ? query.by : 'bytes';
  const notes = h('div', { class: 'stack', hidden: true });
  const nothing = h('div', { class: 'card' }, loadingState());
  const content = Object.assign(asTable ? rangeTable(view) : picture(signal), { hidden: true });
  let status = latest('status');
  let all;

  function show() {
    if (!all) return;
    const text = (query.filter ?? '').trim().toLowerCase();
    const ranges = all.filter(range => `${range.account}/${range.name}`.toLowerCase().includes(text));
    content.hidden = ranges.length === 0;
    nothing.hidden = ranges.length > 0;
    patch(nothing, all.length > 0 ? emptyState({ icon: 'search', title: 'No partition matches' }) : emptyState({
      icon: 'partitions', title: 'No data yet', text: 'Tables, containers and queues appear here, on the node that serves them.',
      action: button('Open storage', { href: href(['storage']) }),
    }));
    content.show(status, ranges, measure);
  }

  async function read() {
    const { ranges, more, failures } = await readRanges(signal);
    status ??= await api.get('/status', { signal });
    all = ranges;
    patch(notes, failures.map(({ kind, error }) =>
      notice({ tone: 'warn', title: `The ${kind} are missing.` }, sentence(error.message))),
      more.length > 0
        && notice({}, `There are more ${more.join(' and ')} than are shown: at most the first ${MAX_NAMES} of a kind.`));
    notes.hidden = !notes.hasChildNodes();
    show();
  }

  view.root.append(
    pageHeader({ title: 'Partitions', subtitle: 'Each partition is served by the node that leads its Raft group.' }),
    toolbar(view, measure, asTable, show), notes, nothing, content,
    h('p', { class: 'muted small' },
      'Sizes are those of rows, without the content of blobs above 32 KiB. Queues have only a count.'));
  await poll(read, {
    signal, everyMillis: POLL_MILLIS,
    onError: error =>
      { patch(notes, notice({ tone: 'warn', title: 'These figures are old.' }, sentence(error.message))).hidden = false; },
  });
  subscribe('status', newest => {
    status = newest;
    show();
  }, signal);
}

const toolbar = (view, measure, asTable, show) => h('div', { class: 'toolbar' },
  filterField({
    label: 'Filter by account or name', value: view.query.filter,
    onchange(filter) {
      view.replaceQuery({ filter, page: null });
      show();
    },
  }),
  segmented(asTable
    ? 'Sort by' : 'Size tiles by', Object.entries(MEASURES).map(([value, { label }]) => ({ value, label })), measure,
    by => view.setQuery({ by, page: null })),
  segmented('Show as', [{ value: null, label: 'Picture' }, { value: 'table', label: 'Table' }], asTable ? 'table' : null,
    as => view.setQuery({ as, page: null })),
  h('span', { class: 'spacer' }),
  !asTable && h('div', { class: 'partition-legend muted small' },
    Object.keys(KINDS).map(kind => h('span', swatch(kind), `${KINDS[kind].name}s`))));

function rangeTable(view) {
  const rows = table({ label: 'Partitions', columns: COLUMNS, key: range => range.partition });
  const pages = h('div');
  const element = card({ flush: true }, rows, pages);
  element.show = (status, ranges, measure) => {
    const lastPage = Math.max(0, Math.ceil(ranges.length / PAGE_SIZE) - 1);
    const page = Math.min(lastPage, Math.max(0, Math.floor(view.query.page) - 1 || 0));
    const shown = ranges.toSorted((a, b) => (b[measure] ?? 0) - (a[measure] ?? 0))
      .slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE);
    rows.update(shown);
    const span = lastPage > 0
      ? `${formatNumber(page * PAGE_SIZE + 1)} to ${formatNumber(page * PAGE_SIZE + shown.length)} of ` : '';
    patch(pages, pager(view,
      { param: 'page', next: page < lastPage && page + 2, summary: span + plural(ranges.length, 'partition') }));
  };
  return element;
}
