/** What the lists of containers and of blobs share. */
import { button, field, filterField, h, loaded } from '../../ui/index.js';

/**
 * A toolbar and, below it, what `load(signal)` gives for the view's query: `filter`, `deleted` and `marker`. The toolbar stays
 * while the list is loaded again, so typing is not disturbed. Gives `{ toolbar, list }`; `list.reload()` loads it again.
 */
export function filteredListing(view, label, load) {
  let loading;
  const list = loaded(() => {
    loading?.abort();
    loading = new AbortController();
    return load(AbortSignal.any([view.signal, loading.signal]));
  });
  const change = changes => {
    view.replaceQuery({ ...changes, marker: null });
    list.reload();
  };
  const toolbar = h('div', { class: 'toolbar listing-toolbar' },
    filterField({ label, placeholder: 'Name starts with…', value: view.query.filter, onchange: filter => change({ filter }) }),
    field({
      label: 'Show deleted', type: 'checkbox', checked: Boolean(view.query.deleted),
      onchange: event => change({ deleted: event.target.checked ? 1 : null }),
    }),
    h('span', { class: 'spacer' }),
    button('Refresh', { icon: 'refresh', iconOnly: true, onclick: list.reload }));
  return { toolbar, list };
}

/** A button of a row that shows only its icon. */
export const rowButton = (label, icon, options) => button(label, { icon, iconOnly: true, kind: 'quiet', small: true, ...options });
