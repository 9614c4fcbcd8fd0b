/** The dialogs that change pages of reports. */
import { api, path } from '../../api.js';
import {
  button, confirmDestroy, field, formatDuration, formDialog, h, rememberFocus, setChildren, toast,
} from '../../ui/index.js';
import { checkedName, mayEdit, NAME_RULE } from './parts.js';

const REFRESH_SECONDS = [0, 10, 30, 60, 300, 900, 3600];

const pagePath = ({ database, name }) => path`/databases/${database}/report-pages/${name}`;

/** Makes a new page if none is given. Gives the page that was saved. */
export function editPage({ reports, pages }, page) {
  const { refreshSeconds = 60 } = page ?? {};
  const databaseField = field({
    label: 'Database', options: page ? [page.database] : [...new Set(reports.filter(mayEdit).map(({ database }) => database))],
    onchange: () => choice.offer(namesOn(databaseField.control.value), []),
  });
  const namesOn = database => reports.filter(one => one.database === database).map(({ name }) => name);
  const choice = orderedChoice();
  choice.offer(namesOn(databaseField.control.value), page?.reports ?? []);
  return formDialog({
    title: page ? `Edit ${page.name}` : 'New page',
    fields: [
      !page && [field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: NAME_RULE }), databaseField], choice,
      field({
        label: 'Refresh', name: 'seconds', value: refreshSeconds,
        options: [...new Set([...REFRESH_SECONDS, refreshSeconds])].sort((a, b) => a - b)
          .map(value => ({ value, label: value === 0 ? 'Never' : `Every ${formatDuration(value * 1000)}` })),
      }),
    ],
    onsubmit({ name, seconds }) {
      const place = page ?? { database: databaseField.control.value, name: checkedName(name) };
      if (!page && pages.some(one => pagePath(one) === pagePath(place))) throw new Error('A page has this name already.');
      if (choice.chosen().length === 0) throw new Error('Choose at least one report.');
      return api.put(pagePath(place), { reports: choice.chosen(), refreshSeconds: Number(seconds) });
    },
  });
}

/** Check boxes in an order that buttons change. */
function orderedChoice() {
  const list = h('ul', { class: 'ordered-choice' });
  const element = h('fieldset', { class: 'report-choice' }, h('legend', 'Reports, in the order of the page'), list);
  const move = (item, neighbour, side) => {
    const restoreFocus = rememberFocus(list);
    item[neighbour]?.[side](item);
    restoreFocus(list);
  };
  element.offer = (names, chosen) => setChildren(list, [...new Set([...chosen, ...names])].map(name => {
    const mover = (direction, ...how) => button(`Move ${name} ${direction}`, {
      icon: direction, iconOnly: true, small: true, kind: 'quiet', onclick: () => move(item, ...how),
    });
    const item = h('li', field({ label: name, type: 'checkbox', value: name, checked: chosen.includes(name) }),
      mover('up', 'previousSibling', 'before'), mover('down', 'nextSibling', 'after'));
    return item;
  }));
  element.chosen = () => [...list.querySelectorAll(':checked')].map(box => box.value);
  return element;
}

export const deletePage = page => confirmDestroy({
  title: 'Delete page?', names: [page.name], recovery: 'Its reports stay.',
  async action() {
    await api.delete(pagePath(page));
    toast(`Deleted the page ${page.name}.`);
  },
});
