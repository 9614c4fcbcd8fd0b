// The fields that narrow the workflows of a hub. Their values are in the address of the view.
import { debounce, field, h } from '../../ui/index.js';

const MINUTE_MILLIS = 60_000;
/** A search may answer with empty pages. So many of them are passed over. */
const MAX_EMPTY_PAGES = 5;
const FIELDS = [
  { name: 'prefix', label: 'Id begins with' }, { name: 'name', label: 'Name is' },
  { name: 'tags', label: 'Has the tags', placeholder: 'KEY=VALUE, …' },
  { name: 'since', label: 'Created since', type: 'datetime-local' },
  { name: 'until', label: 'Created until', type: 'datetime-local' },
];

export const isFiltered = query => FIELDS.some(({ name }) => query[name]);

/** The query of a list or a selection. A comma divides tags only where another key follows it. */
export const filterOf = ({ status, prefix, name, tags = '', since, until }) => ({
  status, prefix, name, tags: tags.split(/,\s*(?=[^,=]+=)/).map(tag => tag.trim()).filter(Boolean),
  fromMillis: since && Math.max(0, new Date(since).getTime()),
  toMillis: until && Math.max(0, new Date(until).getTime() + MINUTE_MILLIS - 1),
});

/**
 * The first page of `list(marker)` that has something under the name `rows`. A filter that is half typed is no trouble, nor is
 * an upgrade under way, so their `problem` comes as an empty page.
 */
export async function filledPage(rows, marker, list) {
  try {
    let page = await list(marker);
    for (let passed = 0; passed < MAX_EMPTY_PAGES && page[rows].length === 0 && page.nextMarker; passed++) {
      page = await list(page.nextMarker);
    }
    return page;
  } catch (error) {
    if (error.status !== 400 && error.code !== 'NodesTooOld') throw error;
    return { [rows]: [], problem: error.message };
  }
}

/** The conditions in words, for a question. */
export const filterWords = query => [query.status && ['Status', query.status],
  ...FIELDS.map(({ name, label, type }) => query[name] && [label, type ? query[name].replace('T', ' ') : query[name]])]
  .filter(Boolean);

/** The address changes at once, so that an action never counts by a filter that is no longer shown. */
export function filterBar(view, onchange) {
  const later = debounce(onchange);
  return h('div', { class: 'toolbar workflow-filters', role: 'search', 'aria-label': 'Workflows' }, FIELDS.map(options => field({
    type: 'search', ...options, value: view.query[options.name] ?? '',
    oninput({ target }) {
      view.replaceQuery({ [options.name]: target.value, marker: null });
      later();
    },
  })));
}
