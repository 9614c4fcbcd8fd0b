/**
 * The areas of the console. The module of an area is views/NAME/index.js. It is loaded at its first use and exports:
 *
 *   export const routes = { '/deployments': list, '/deployments/:name': detail };
 *     ':name' matches one segment and '*name' the rest. A value is `async view => {}`; router.js describes `view`.
 *
 *   export async function search(text, signal) { return [{ title, detail, href }]; }
 *     Optional. What matches the text, best first; `detail` is optional. The search field shows the first few.
 *
 * An area with a style sheet calls `await loadStyles(new URL('NAME.css', import.meta.url))` (ui/dom.js) at the top of its module.
 * The first area whose `paths` match owns a path. `found` heads its search results.
 */
export const areas = [
  { name: 'overview', paths: /^\/$/, found: 'Nodes', icon: 'node' },
  { name: 'deployments', paths: /^\/deployments(\/|$)/, found: 'Deployments', icon: 'deployment' },
  { name: 'workflows', paths: /^\/workflows(\/|$)/, found: 'Workflows', icon: 'workflow' },
  { name: 'containers', paths: /^\/storage\/[^/]+\/containers(\/|$)/, found: 'Containers', icon: 'container' },
  { name: 'tables', paths: /^\/storage\/[^/]+\/tables(\/|$)/, found: 'Tables', icon: 'table' },
  { name: 'queues', paths: /^\/storage\/[^/]+\/queues(\/|$)/, found: 'Queues', icon: 'queue' },
  { name: 'storage', paths: /^\/storage(\/|$)/, found: 'Accounts', icon: 'storage' },
  { name: 'partitions', paths: /^\/partitions(\/|$)/, found: 'Partitions', icon: 'partitions' },
  { name: 'billing', paths: /^\/(usage|bills)(\/|$)/, found: 'Usage and bills', icon: 'bill' },
  { name: 'events', paths: /^\/events(\/|$)/, found: 'Events', icon: 'events' },
  { name: 'manual', paths: /^\/manual(\/|$)/, found: 'Manual', icon: 'book' },
];

/** The entries of the menu. A `group` starts a group; `words` are what else the search finds a page by. */
export const pages = [
  { title: 'Overview', path: '/', icon: 'overview', words: 'health status nodes load home' },
  { title: 'Deployments', path: '/deployments', icon: 'deployment', words: 'roles instances logs jobs' },
  { title: 'Workflows', path: '/workflows', icon: 'workflow', words: 'hubs runs signals orchestrations' },
  { title: 'Storage', path: '/storage', icon: 'storage', words: 'accounts containers blobs tables queues' },
  { title: 'Partitions', path: '/partitions', icon: 'partitions', group: 'Watch', words: 'load balance' },
  { title: 'Events', path: '/events', icon: 'events', words: 'history' },
  { title: 'Usage', path: '/usage', icon: 'chart', group: 'Cost', words: 'quotas' },
  { title: 'Bills', path: '/bills', icon: 'bill', words: 'budgets prices cost' },
  { title: 'Manual', path: '/manual', icon: 'book', group: 'Help', words: 'help documentation' },
];

export const areaOf = path => areas.find(area => area.paths.test(path));

export const loadArea = area => import(`./views/${area.name}/index.js`);
