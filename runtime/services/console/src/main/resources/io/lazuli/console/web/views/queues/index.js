// The queues of a storage account.
import { href } from '../../links.js';
import { loadStyles, plural } from '../../ui/index.js';
import { searchAccounts } from '../storage/frame.js';
import { showQueues } from './list.js';
import { listQueues } from './service.js';

await loadStyles(new URL('queues.css', import.meta.url));

const MAX_FOUND = 5;

export const routes = {
  '/storage/:account/queues': showQueues,
  '/storage/:account/queues/:name': async view => (await import('./messages.js')).showMessages(view),
};

export const search = (text, signal) => searchAccounts(text, async (account, prefix) => {
  if (!/^[a-z\d-]{0,63}$/i.test(prefix)) return [];
  const { queues } = await listQueues(account, { prefix: prefix.toLowerCase(), maxResults: MAX_FOUND, signal });
  return queues.map(({ name, approximateMessageCount }) => ({
    title: name, detail: `${account} · ${plural(approximateMessageCount, 'message')}`,
    href: href(['storage', account, 'queues', name]),
  }));
});
