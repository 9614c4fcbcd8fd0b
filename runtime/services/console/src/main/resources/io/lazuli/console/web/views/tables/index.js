// The tables of a storage account.
import { href } from '../../links.js';
import { loadStyles } from '../../ui/index.js';
import { searchAccounts } from '../storage/frame.js';
import { showTables } from './list.js';
import { listTables } from './service.js';

await loadStyles(new URL('tables.css', import.meta.url));

const MAX_FOUND = 5;

export const routes = {
  '/storage/:account/tables': showTables,
  '/storage/:account/tables/:name': async view => (await import('./entities.js')).showEntities(view),
};

export const search = (text, signal) => searchAccounts(text, async (account, prefix) => {
  if (!/^[a-z\d]{0,63}$/i.test(prefix)) return [];
  const { names } = await listTables(account, { prefix, top: MAX_FOUND, signal });
  return names.map(name => ({ title: name, detail: account, href: href(['storage', account, 'tables', name]) }));
});
