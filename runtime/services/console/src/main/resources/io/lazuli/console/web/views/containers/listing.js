/** What the lists of containers and of blobs share. */
import {
  button, card, emptyState, errorState, field, filterField, h, loadingState, pager, patch, setChildren, table,
} from '../../ui/index.js';

/**
 * A table with a toolbar and a pager, for the view's query: `filter`, `deleted` and `marker`. `load(signal)` gives
 * `{ rows, next, summary, empty }`; the other options are those of `table`. `element.reload()` loads the rows again, and keeps
 * focus and selection.
 */
export function filteredListing(view, { load, ...options }) {
  const nothing = h('div');
  const grid = table({ ...options, empty: nothing });
  const state = h('div', loadingState());
  const pages = h('div');
  let loading;
  grid.hidden = true;

  async function reload() {
    loading?.abort();
    loading = new AbortController();
    const signal = AbortSignal.any([view.signal, loading.signal]);
    const outcome = await load(signal).catch(error => ({ error, rows: [] }));
    if (signal.aborted) return;
    const hadFocus = element.contains(document.activeElement);
    grid.hidden = Boolean(outcome.error);
    grid.update(outcome.rows);
    setChildren(state, outcome.error && errorState(outcome.error, reload));
    patch(nothing, outcome.empty && emptyState(outcome.empty));
    patch(pages, pager(view, outcome));
    if (hadFocus && !element.contains(document.activeElement)) element.focus({ preventScroll: true });
  }

  function change(changes) {
    view.replaceQuery({ ...changes, marker: null });
    reload();
  }

  const toolbar = h('div', { class: 'toolbar listing-toolbar' },
    filterField({
      label: `Filter ${options.label.toLowerCase()}`, placeholder: 'Name starts with…', value: view.query.filter,
      onchange: filter => change({ filter }),
    }),
    field({
      label: 'Show deleted', type: 'checkbox', checked: Boolean(view.query.deleted),
      onchange: event => change({ deleted: event.target.checked ? 1 : null }),
    }),
    h('span', { class: 'spacer' }),
    button('Refresh', { icon: 'refresh', iconOnly: true, onclick: reload }));
  const element = h('div', { class: 'stack compact-rows', tabindex: -1 }, toolbar, card({ flush: true }, grid, state), pages);
  return Object.assign(element, { reload });
}

/** A button of a row that shows only its icon. */
export const rowButton = (label, icon, options) =>
  button(label, { icon, iconOnly: true, kind: 'quiet', small: true, ...options });
