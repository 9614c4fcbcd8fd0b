// The durable entities of one hub.
import { href, navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, emptyState, field, filterField, formatBytes, formatNumber, h, pager, patch, plural, sentence, table, timeAgo,
  userText,
} from '../../ui/index.js';
import { signalEntity } from './entity-dialogs.js';
import { filledPage } from './filters.js';
import { entityBadges, entityLink, entityWorkText, workflowLink } from './parts.js';

const PAGE_ENTITIES = 50;

/** A section of `showHub`. */
export function entitiesSection(hub, view, refresh) {
  const [empty, pages, work] = [h('div'), h('div'), h('span', { class: 'muted small' })];
  const list = table({ label: 'Durable entities', key: entity => entity.id, empty, columns: columns(hub) });
  const narrow = changes => {
    view.replaceQuery({ ...changes, marker: null });
    refresh();
  };
  const only = name => field({
    label: `Only ${name}`, type: 'checkbox', checked: view.query[name] === 'true',
    onchange: ({ target }) => narrow({ [name]: target.checked || null }),
  });
  const filters = h('div', { class: 'toolbar workflow-entity-filters', role: 'search', 'aria-label': 'Durable entities' },
    filterField({ label: 'Name, or the start of name@key', value: view.query.prefix, onchange: prefix => narrow({ prefix }) }),
    only('locked'), only('waiting'), work);
  const send = detached(async () => {
    const id = await signalEntity(hub);
    if (id) navigate(hub.entityHref(id));
  });
  return {
    actions: button('Send signal', { icon: 'signal', kind: 'primary', onclick: send }),
    parts: [filters, card({}, list), pages],
    search() {
      const { prefix, locked, waiting } = view.query;
      return filledPage('entities', view.query.marker,
        marker => hub.listEntities({ prefix, locked, waiting, marker, maxResults: PAGE_ENTITIES }, view.signal));
    },
    update(page, { entities: counts }) {
      list.update(page.entities);
      patch(work, entityWorkText(counts) && `In the hub: ${formatNumber(counts.count)} with a state, ${entityWorkText(counts)}`);
      patch(empty, emptyState(whyEmpty(page, view.query)));
      patch(pages, pager(view, { next: page.nextMarker }));
    },
  };
}

function whyEmpty({ problem, nextMarker }, { prefix, locked, waiting, marker }) {
  if (problem) return { icon: 'search', title: sentence(problem) };
  if (nextMarker) return { icon: 'search', title: 'None on this page' };
  if (prefix || locked || waiting || marker) return { icon: 'search', title: 'No durable entity matches' };
  return {
    icon: 'layers', title: 'No durable entities yet',
    text: 'A durable entity is a small state whose operations run one at a time, in a worker of a Durable Task SDK. '
      + 'It begins with its first signal or call.',
    action: button('Read the manual', { icon: 'book', href: href(['manual', 'durable-entities']) }),
  };
}

const statusCell = (hub, entity) => [
  h('span', { class: 'row' }, entityBadges(entity), entity.lockedBy && h('span', 'by ', workflowLink(hub, entity.lockedBy))),
  entity.lastFault && h('div', { class: 'truncate small muted', title: entity.lastFault.message },
    'Last fault ', timeAgo(entity.lastFault.timeMillis), ': ', userText(entity.lastFault.message))];

const waitingCell = ({ waitingOperations, waitingLockRequests }) => waitingOperations + waitingLockRequests === 0 ? 'Nothing' : [
  waitingOperations > 0 && h('div', plural(waitingOperations, 'operation')),
  waitingLockRequests > 0 && h('div', plural(waitingLockRequests, 'lock request'))];

const columns = hub => [
  { title: 'Id', cell: ({ id }) => entityLink(hub, id) },
  { title: 'Status', class: 'wide', cell: entity => statusCell(hub, entity) },
  { title: 'Waiting', align: 'right', cell: waitingCell },
  { title: 'State', align: 'right', cell: ({ stateBytes }) => stateBytes === undefined ? 'None' : formatBytes(stateBytes) },
  { title: 'Changed', align: 'right', cell: entity => timeAgo(entity.modifiedMillis) },
];
