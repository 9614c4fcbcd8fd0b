/** What has happened in the cloud, newest first. The first page follows it. */
import { api } from '../../api.js';
import { href, hrefWith } from '../../links.js';
import { poll } from '../../live.js';
import {
  button, card, emptyState, errorState, filterField, formatTime, h, loadingState, loadStyles, pageHeader, pager, patch, plural,
  segmented, table, timeAgo,
} from '../../ui/index.js';
import { eventIcon, eventMessage, subjectLink } from './event.js';

await loadStyles(new URL('events.css', import.meta.url));

const PAGE_SIZE = 50;
const POLL_MILLIS = 5000;
const SEARCH_RESULTS = 3;
const MIN_SEARCH_LENGTH = 3;
const KINDS = {
  node: 'Nodes', warning: 'Warnings', deployment: 'Deployments', instance: 'Instances', job: 'Jobs', account: 'Accounts',
  database: 'Databases',
};
const SEVERITIES = [{ value: '', label: 'All' }, { value: 'warning', label: 'Warnings and errors' },
  { value: 'error', label: 'Errors' }];

const COLUMNS = [
  { title: 'Event', class: 'wrap', cell: event => h('div', { class: 'event' }, eventIcon(event), eventMessage(event)) },
  { title: 'About', class: 'event-subject', cell: subject },
  { title: 'When', align: 'right', class: 'event-time', cell: ({ atMillis }) => [timeAgo(atMillis),
    h('span', { class: 'muted hide-on-phone' }, formatTime(atMillis))] },
];

export const routes = { '/events': list };

export async function search(text, signal) {
  if (text.length < MIN_SEARCH_LENGTH) return [];
  const { events } = await api.get('/events', { query: { text, maxResults: SEARCH_RESULTS }, signal });
  return events.map(event =>
    ({ title: event.message, detail: formatTime(event.atMillis), href: href(['events'], { marker: event.id }) }));
}

function subject(event) {
  const link = subjectLink(event);
  return h('span', { class: 'truncate' }, link ? h('a', { href: link }, event.subject) : event.subject || 'the cloud');
}

async function list(view) {
  const { query, signal } = view;
  const empty = h('div');
  const rows = table({ label: 'Events', columns: COLUMNS, key: event => event.id, empty });
  const pages = h('div');
  let newest = 0;

  async function read() {
    const attempt = ++newest;
    const { kind, severity, subject: about, text, marker } = query;
    const page = await api.get('/events',
      { query: { kind, severity, subject: about, text, marker, maxResults: PAGE_SIZE }, signal })
      .catch(error => ({ error }));
    // The banner tells of a node that does not answer; what was read stays.
    if (attempt !== newest || signal.aborted || (page.error?.status === 0 && pages.hasChildNodes())) return;
    const { events = [], nextMarker, error } = page;
    rows.update(events);
    patch(empty, error ? errorState(error, read) : nothingFound(kind || severity || about || text || marker));
    patch(pages, pager(view, { next: nextMarker, summary: events.length > 0 && plural(events.length, 'event') }));
  }

  patch(empty, loadingState());
  view.root.append(
    pageHeader({ title: 'Events', subtitle: 'What has happened in the cloud. The newest 10,000 events are kept.' }),
    toolbar(view, read), card({ flush: true }, rows, pages));
  await (query.marker ? read() : poll(read, { signal, everyMillis: POLL_MILLIS }));
}

function toolbar(view, read) {
  const { kind = '', severity = '', subject: about, text } = view.query;
  return h('div', { class: 'toolbar' },
    filterField({
      label: 'Filter events', value: text,
      onchange(typed) {
        view.replaceQuery({ text: typed, marker: null });
        read();
      },
    }),
    h('select', { 'aria-label': 'Kind', value: kind,
      onchange: event => view.setQuery({ kind: event.target.value, marker: null }) },
      h('option', { value: '' }, 'All kinds'), Object.entries(KINDS).map(([value, label]) => h('option', { value }, label))),
    segmented('Severity', SEVERITIES, severity, value => view.setQuery({ severity: value, marker: null })),
    about && button(`About ${about}`,
      { icon: 'close', title: 'Remove this filter', href: hrefWith({ subject: null, marker: null }) }));
}

const nothingFound = filtered => filtered
  ? emptyState({ icon: 'search', title: 'No event matches', action: button('Show all events', { href: href(['events']) }) })
  : emptyState({ icon: 'events', title: 'Nothing has happened yet',
    text: 'Changes of nodes, deployments, accounts and databases appear here.' });
