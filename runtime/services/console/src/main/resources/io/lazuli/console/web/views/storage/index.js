import { href } from '../../links.js';
import { loadStyles } from '../../ui/index.js';
import { showAccount } from './account.js';
import { showAccounts } from './accounts.js';
import { accountNames } from './frame.js';

await loadStyles(new URL('storage.css', import.meta.url));

export const routes = { '/storage': showAccounts, '/storage/:account': showAccount };

export async function search(text) {
  const wanted = text.toLowerCase();
  return (await accountNames()).filter(name => name.includes(wanted)).sort((a, b) => a.indexOf(wanted) - b.indexOf(wanted))
    .map(name => ({ title: name, detail: 'Storage account', href: href(['storage', name]) }));
}
