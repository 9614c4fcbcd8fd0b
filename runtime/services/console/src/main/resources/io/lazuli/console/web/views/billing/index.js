import { mayInCloud } from '../../access.js';
import { api } from '../../api.js';
import { href } from '../../links.js';
import { loadStyles, pageHeader, tabs } from '../../ui/index.js';
import { billTab } from './bill.js';
import { budgetsTab } from './budgets.js';
import { pricesTab } from './prices.js';
import { tagsTab } from './tags.js';
import { showUsage } from './usage.js';

await loadStyles(new URL('billing.css', import.meta.url));

const TABS = [
  { id: 'bill', label: 'Bill', show: billTab }, { id: 'budgets', label: 'Budgets', show: budgetsTab },
  { id: 'prices', label: 'Prices', show: pricesTab, ofCloud: true }, { id: 'tags', label: 'Tags', show: tagsTab },
];
/** Reading the budgets adds up the open month, which is too much work for every key that is typed. */
const NAMES_KEPT_MILLIS = 30_000;
let names;
addEventListener('lazuli:access', () => { names = undefined; });

const shownTabs = () => TABS.filter(tab => !tab.ofCloud || mayInCloud('reader'));

export const routes = { '/usage': showUsage, '/bills': showBills };

async function showBills(view) {
  const current = shownTabs().find(tab => tab.id === view.query.tab) ?? TABS[0];
  names = undefined;
  view.root.append(pageHeader({
    title: 'Bills', subtitle: 'Your prices, applied to what was used. All dates are UTC.',
  }), tabs(shownTabs(), current.id));
  view.root.append(...[await current.show(view)].flat().filter(Boolean));
}

/** Finds budgets, tags, and the tabs of this area. */
export async function search(text, signal) {
  if (!names || Date.now() - names.atMillis > NAMES_KEPT_MILLIS) {
    const [{ budgets }, { tags }] = await Promise.all([api.get('/budgets', { signal }), api.get('/tags', { signal })]);
    const scopes = Object.values(tags).flatMap(own => Object.entries(own).map(([key, value]) => `${key}=${value}`));
    names = { atMillis: Date.now(), budgets: budgets.map(({ name }) => name), scopes: [...new Set(scopes)] };
  }
  return [
    ...names.budgets.map(name => ({ title: name, detail: 'Budget', href: href(['bills'], { tab: 'budgets' }) })),
    ...names.scopes.map(scope => ({ title: scope, detail: 'Bill of this tag', href: href(['bills'], { for: scope }) })),
    ...shownTabs().slice(1).map(({ id, label }) => ({ title: label, href: href(['bills'], { tab: id }) })),
  ].filter(({ title }) => title.toLowerCase().includes(text.trim().toLowerCase()));
}
