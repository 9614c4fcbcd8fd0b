/** What usage and bills share: the choice of month, scope and grouping, which are in the query as the API names them. */
import { showsSeveralProjects } from '../../access.js';
import { api } from '../../api.js';
import { hrefWith } from '../../links.js';
import { button, h, userText } from '../../ui/index.js';

/** As long as the cloud keeps usage. Older bills are reached month by month. */
const OFFERED_MONTHS = 14;
const FIRST_PAGES = { page: null, lines: null };
/** No key of a tag has an equals sign. */
const BY_PROJECT = '=project';
const monthFormat = new Intl.DateTimeFormat('en', { month: 'long', year: 'numeric', timeZone: 'UTC' });

export const monthName = month => monthFormat.format(new Date(`${month}-01`));

function monthsAfter(month, count) {
  const date = new Date(`${month}-01`);
  date.setUTCMonth(date.getUTCMonth() + count);
  return date.toISOString().slice(0, 7);
}

export const reportQuery = ({ query }) => ({ month: query.month, for: query.for, by: query.by, byProject: query.byProject });

export const groupKind = (view, by) => by ? 'Tag' : view.query.byProject ? 'Project' : 'Owner';

/** The digits of a decimal as the API gave them, with commas between thousands. */
export const decimal = text => text.replace(/^\d+/, whole => whole.replace(/\B(?=(\d{3})+$)/g, ','));

export const money = (amount, currency) => `${decimal(amount)} ${currency}`;

/** Only for the length of a bar. */
export const share = (part, whole) => Number(whole) > 0 ? Number(part) / Number(whole) : 0;

/** A group is an owner, or with `by` the value of a tag. */
export const groupName = (name, by) => !by ? name : name ? `${by}=${name}` : `Without ${by}`;

export const groupLink = (name, by) =>
  h('a', { href: hrefWith({ for: by ? `${by}=${name}` : name, by: null, byProject: null, ...FIRST_PAGES }) },
    userText(groupName(name, by)));

export async function tagKeys(signal) {
  const { tags } = await api.get('/tags', { signal });
  return [...new Set(Object.values(tags).flatMap(Object.keys))].sort();
}

/** @param month the one that is shown; @param more further controls */
export function reportToolbar(view, { month, keys }, ...more) {
  const { by = '', byProject, for: scope } = view.query;
  const go = changes => view.setQuery({ ...changes, ...FIRST_PAGES });
  const split = value => go(value === BY_PROJECT ? { by: null, byProject: 'true' } : { by: value, byProject: null });
  // Without a month in the query the cloud has chosen the open one, whatever this machine's clock says.
  const newest = view.query.month ? new Date().toISOString().slice(0, 7) : month;
  const months = new Set([...Array.from({ length: OFFERED_MONTHS }, (_, i) => monthsAfter(newest, -i)), month]);
  const step = (label, icon, count, disabled) =>
    button(label, { icon, iconOnly: true, disabled, onclick: () => go({ month: monthsAfter(month, count) }) });
  return h('div', { class: 'toolbar' },
    h('div', { class: 'row month-choice' }, step('Previous month', 'left', -1),
      h('select', { 'aria-label': 'Month', value: month, onchange: event => go({ month: event.target.value }) },
        [...months].sort().reverse().map(value => h('option', { value }, monthName(value)))),
      step('Next month', 'right', 1, month >= newest)),
    h('select', { 'aria-label': 'Split', value: byProject ? BY_PROJECT : by, onchange: event => split(event.target.value) },
      [...new Set(['', ...keys, by])].map(value => h('option', { value }, value ? `By tag: ${value}` : 'By owner')),
      (byProject || showsSeveralProjects()) && h('option', { value: BY_PROJECT }, 'By project')),
    scope && button(['Only ', userText(scope)], {
      icon: 'close', class: 'scope-choice', title: 'Show all owners', href: hrefWith({ for: null, ...FIRST_PAGES }),
    }),
    h('span', { class: 'spacer' }), more);
}
