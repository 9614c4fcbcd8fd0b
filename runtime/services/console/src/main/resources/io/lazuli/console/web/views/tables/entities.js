// The view of one table: a page of its entities, and what can be done with them.
import { href, navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, confirmDestroy, emptyState, errorState, formatTime, h, loadingState, pageHeader, pager, plural, setChildren,
  table as grid, toast,
} from '../../ui/index.js';
import { accountCrumbs } from '../storage/frame.js';
import { columnTitle, countText, keyCell, keysText, propertyColumnsOf, select } from './controls.js';
import { addEntity, editEntity } from './editor.js';
import { filterForm } from './filter.js';
import { deleteTable } from './list.js';
import { Table } from './service.js';
import { keyOf } from './values.js';

const PAGE_SIZES = ['50', '200', '1000'];
/** The service searches up to 5 s for one answer, which may be empty. So many are awaited for one page. */
const MAX_ANSWERS_PER_PAGE = 12;

export async function showEntities(view) {
  const { account, name } = view.params;
  const table = new Table(account, name);
  const { filter, marker } = view.query;
  const size = PAGE_SIZES.includes(view.query.size) ? view.query.size : PAGE_SIZES[0];
  const page = { entities: [], next: marker };
  const reloadIf = changed => changed && !view.signal.aborted && view.reload();
  const actions = {
    add: detached(() => addEntity(table, page.entities[0]).then(reloadIf)),
    edit: detached(entity => editEntity(table, entity).then(reloadIf)),
    import: detached(() => import('./import.js').then(module => module.importDialog(table)).then(reloadIf)),
    export: detached(() => import('./export.js').then(module => module.exportDialog(table, filter))),
    delete: detached(entities => deleteEntities(table, entities).then(reloadIf)),
  };
  const tables = href(['storage', account, 'tables']);
  const form = filterForm(view);
  const results = h('div', { class: 'stack entities' }, loadingState());
  view.root.append(pageHeader({
    title: name,
    crumbs: accountCrumbs(account, 'tables'),
    actions: [
      button('Add entity', { icon: 'plus', kind: 'primary', onclick: actions.add }),
      button('Import', { icon: 'upload', class: 'table-transfer', onclick: actions.import }),
      button('Export', { icon: 'download', class: 'table-transfer', onclick: actions.export }),
      button('Delete table', {
        icon: 'trash', iconOnly: true,
        onclick: detached(() => deleteTable(table).then(done => done && navigate(tables, { replace: true }))),
      }),
    ],
  }), card({}, form), results);

  const stop = new AbortController();
  view.signal.addEventListener('abort', () => stop.abort());
  try {
    for (let answers = 1; answers <= MAX_ANSWERS_PER_PAGE; answers++) {
      const answer = await table.query({ filter, top: size - page.entities.length, marker: page.next, signal: stop.signal });
      page.entities.push(...answer.entities);
      page.next = answer.next;
      if (!page.next || page.entities.length >= size) break;
      if (answers === 1) setChildren(results, searching(stop));
      results.querySelector('p').textContent = `Searching the table. ${countText(page.entities.length)} so far…`;
    }
  } catch (error) {
    if (view.signal.aborted) return;
    if (error.status === 404) {
      view.root.replaceChildren(view.root.firstChild, card({}, emptyState({
        icon: 'table', title: 'There is no such table', text: error.message, action: button('Show the tables', { href: tables }),
      })));
      view.root.querySelectorAll('.page-header button').forEach(action => action.remove());
      return;
    }
    if (!stop.signal.aborted) {
      setChildren(results, !form.refuse(error) && card({}, errorState(error, view.reload)));
      return;
    }
  }
  form.suggest(page.entities);
  setChildren(results, pageOf(view, page, size, actions));
}

function searching(stop) {
  const state = loadingState();
  state.append(button('Stop and show them', { small: true, onclick: () => stop.abort() }));
  return state;
}

function pageOf(view, { entities, next }, size, actions) {
  const { columns, omitted } = propertyColumnsOf(entities);
  const remove = button('Delete', { icon: 'trash', small: true, hidden: true, onclick: () => actions.delete(rows.selected()) });
  const rows = grid({
    label: 'Entities', scroll: true, rows: entities, key: keyOf, rowLabel: keysText, empty: nothing(view, next, actions),
    onselect(chosen) {
      remove.hidden = chosen.length === 0;
      remove.lastChild.textContent = `Delete ${countText(chosen.length)}`;
    },
    columns: [
      { title: columnTitle('PartitionKey', 'Key'), cell: entity => keyCell(entity.partitionKey) },
      {
        title: columnTitle('RowKey', 'Key'),
        cell: entity => h('button', {
          type: 'button', class: 'entity-link', 'aria-label': `Edit ${keysText(entity)}`, onclick: () => actions.edit(entity),
        }, keyCell(entity.rowKey)),
      },
      ...columns,
      {
        title: columnTitle('Timestamp', 'Local time'), class: 'muted nowrap',
        cell: ({ timestamp }) => h('time', { datetime: timestamp, title: timestamp }, formatTime(timestamp)),
      },
    ],
  });
  const sizes = select('Entities per page', PAGE_SIZES.map(count => [count, `${count} per page`]), size, {
    onchange: () => view.setQuery({ size: sizes.value === PAGE_SIZES[0] ? null : sizes.value }),
  });
  const summary = [
    next && entities.length < size ? 'The rest of the table is not searched yet.' : '',
    omitted > 0 ? `${plural(omitted, 'further property', 'further properties')} can be seen in the entities themselves.` : '',
  ].join(' ').trim();
  const head = entities.length > 0 && {
    title: countText(entities.length) + (next || view.query.marker ? ' on this page' : ''),
    actions: [remove, sizes, button('Refresh', { icon: 'refresh', iconOnly: true, kind: 'quiet', onclick: view.reload })],
  };
  return [card({ ...head, flush: true }, rows), pager(view, { next, summary })];
}

function nothing(view, next, actions) {
  if (next) {
    return emptyState({
      icon: 'search', title: 'Nothing found so far',
      text: 'A filter on other properties than the keys reads the whole table. A condition on PartitionKey makes it quick.',
      action: button('Search on', { onclick: () => view.setQuery({ marker: next }) }),
    });
  }
  if (view.query.marker) return emptyState({ icon: 'table', title: 'There are no further entities' });
  if (view.query.filter) {
    return emptyState({
      icon: 'search', title: 'No entity matches',
      text: 'Letter case counts, in names and in text. The type counts too: the String 5 is not the number 5.',
    });
  }
  return emptyState({
    icon: 'table', title: 'This table is empty', text: 'Add an entity, or import a CSV file.',
    action: button('Import a CSV file', { icon: 'upload', onclick: actions.import }),
  });
}

/** Deletes only the versions that are shown. Gives whether the page is out of date. */
async function deleteEntities(table, entities) {
  const left = [...entities];
  const changed = [];
  await confirmDestroy({
    title: `Delete ${countText(entities.length)}?`, names: entities.map(keysText),
    async action({ signal }) {
      for (; left.length > 0 && !signal.aborted; left.shift()) {
        await table.change([{ method: 'DELETE', entity: left[0], etag: left[0].etag }]).catch(error => {
          if (error.status === 412) changed.push(left[0]);
          else if (error.code !== 'ResourceNotFound') throw error;
        });
      }
    },
  });
  const deleted = entities.length - left.length - changed.length;
  if (deleted > 0) toast(`Deleted ${countText(deleted)}.`);
  if (changed.length > 0) {
    toast(`Kept ${countText(changed.length)} that somebody changed meanwhile, such as ${keysText(changed[0])}.`,
      { tone: 'bad' });
  }
  return left.length < entities.length;
}
