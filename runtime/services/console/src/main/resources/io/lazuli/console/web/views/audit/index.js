/** Who has changed what, who has read a key or a secret, and who was refused. The newest entries come first. */
import { api } from '../../api.js';
import { href, hrefWith } from '../../links.js';
import {
  badge, button, card, emptyState, formatNumber, formatTime, h, loadStyles, pageHeader, pager, plural, segmented, table, userText,
} from '../../ui/index.js';

await loadStyles(new URL('audit.css', import.meta.url));

const PAGE_SIZE = 50;
const API_BASE = /^\/api\/v1(?=\/)/;
const KINDS = { change: 'Change', disclosure: 'Key or secret read', refusal: 'Refusal', data: 'Data written', gap: 'Gap' };
const OUTCOMES = { ok: ['Done', 'ok'], failed: ['Failed', 'warn'], refused: ['Refused', 'bad'] };
const FILTERS = ['principal', 'resource', 'kind', 'outcome', 'since', 'until'];

const narrowing = (name, value) => h('a', { href: hrefWith({ [name]: value, marker: null }) }, userText(value));
const below = text => text && h('div', { class: 'muted small' }, userText(text));

const COLUMNS = [
  { title: 'Request', class: 'wrap audit-what', cell: request },
  {
    title: 'Who',
    cell: ({ principal, address }) => h('div', principal ? narrowing('principal', principal) : '–', below(address)),
  },
  {
    title: 'On',
    cell: ({ resource, project }) =>
      h('div', resource ? narrowing('resource', resource) : '–', resource !== `project/${project}` && below(project)),
  },
  {
    title: 'Outcome',
    cell: ({ outcome, status, code }) => h('div', badge(...OUTCOMES[outcome] ?? [outcome]),
      outcome !== 'ok' && status > 0 && below(`${status} ${code}`)),
  },
  {
    title: 'When', align: 'right', class: 'audit-time',
    cell: ({ atMillis, node }) => h('div', formatTime(atMillis), below(node)),
  },
];

export const routes = { '/audit': list };

function request({ kind, count, action, target, detail }) {
  const words = [KINDS[kind] ?? kind, count > 1 && `${formatNumber(count)} requests`, detail].filter(Boolean).join(' · ');
  return h('div', { class: 'audit-request' },
    h('div', { class: 'mono' }, userText(`${action.split(' ')[0]} ${target.replace(API_BASE, '')}`.trim())), below(words));
}

/** The start of a day of this machine, so many days later. Undefined without a valid day. */
function dayMillis(day, daysLater) {
  const date = new Date(`${day}T00:00`);
  const millis = date.setDate(date.getDate() + daysLater);
  return Number.isNaN(millis) ? undefined : Math.max(0, millis);
}

async function list(view) {
  const { principal, resource, kind, outcome, since, until, marker } = view.query;
  view.root.append(pageHeader({
    title: 'Audit log', subtitle: 'Changes, readings of keys and secrets, and refusals, as far as they concern what you own.',
  }), toolbar(view));
  const { entries, nextMarker } = await api.get('/audit', {
    signal: view.signal,
    query: {
      principal, resource, kind, outcome, marker, maxResults: PAGE_SIZE,
      sinceMillis: dayMillis(since, 0), untilMillis: dayMillis(until, 1),
    },
  });
  view.root.append(card({ flush: true },
    table({ label: 'Audit log', columns: COLUMNS, rows: entries, key: ({ id }) => id, empty: nothingFound(view, nextMarker) }),
    pager(view, { next: nextMarker, summary: entries.length > 0 && plural(entries.length, 'entry', 'entries') })));
}

function toolbar(view) {
  const { kind = '', outcome = '' } = view.query;
  const go = changes => view.setQuery({ ...changes, marker: null });
  // A year that is still being typed is a valid date too.
  const day = (label, name) => h('label', { class: 'row muted small' }, label, h('input', {
    type: 'date', value: view.query[name] ?? '',
    onchange: ({ target }) => target.value.startsWith('0') || go({ [name]: target.value }),
  }));
  return h('div', { class: 'toolbar' },
    h('select', { 'aria-label': 'Kind', value: kind, onchange: event => go({ kind: event.target.value }) },
      h('option', { value: '' }, 'All kinds'), Object.entries(KINDS).map(([value, label]) => h('option', { value }, label))),
    segmented('Outcome', [{ value: '', label: 'All' }, ...Object.entries(OUTCOMES).map(([value, [label]]) => ({ value, label }))],
      outcome, value => go({ outcome: value })),
    day('From', 'since'), day('To', 'until'),
    ['principal', 'resource'].filter(name => view.query[name]).map(name => button(['Only ', userText(view.query[name])],
      { icon: 'close', title: 'Remove this filter', href: hrefWith({ [name]: null, marker: null }) })));
}

function nothingFound({ query }, hasMore) {
  if (hasMore) return emptyState({ icon: 'search', title: 'No entry matches so far', text: 'The next page has older ones.' });
  return FILTERS.some(name => query[name])
    ? emptyState({ icon: 'search', title: 'No entry matches', action: button('Show all entries', { href: href(['audit']) }) })
    : emptyState({ icon: 'audit', title: 'No entries yet', text: 'Changes through the management API appear here.' });
}
