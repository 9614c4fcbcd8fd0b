// Hubs, their workflows, and one workflow as a timeline.
import { DEFAULT_PROJECT, may } from '../../access.js';
import { api, path } from '../../api.js';
import { href, navigate } from '../../links.js';
import { loadStyles } from '../../ui/index.js';
import { showHubs } from './hubs.js';
import { Hub, hubNames, ownAccount } from './service.js';

await loadStyles(new URL('workflows.css', import.meta.url));

const MAX_SEARCHED_HUBS = 4;
const MAX_FOUND = 3;

export const routes = {
  '/workflows': showHubs,
  '/workflows/:deployment': toHubOfDeployment,
  '/workflows/:account/:hub': async view => (await import('./runs.js')).showRuns(view),
  '/workflows/:account/:hub/:id': async view => (await import('./run.js')).showRun(view),
};

async function toHubOfDeployment({ params, query, signal }) {
  const { project = DEFAULT_PROJECT } = await api.get(path`/deployments/${params.deployment}`, { signal });
  const link = href(['workflows', await ownAccount(project), `deployment-${params.deployment}`], query);
  if (!signal.aborted) navigate(link, { replace: true });
}

/** Hubs of the project's account by name, and the workflows of a few by the start of their ids. */
export async function search(text, signal) {
  const account = await ownAccount();
  if (!account || !may('operator', `account/${account}`)) return [];
  const hubs = (await hubNames(account, signal)).map(name => new Hub(account, name));
  const runs = await Promise.allSettled(hubs.slice(0, MAX_SEARCHED_HUBS).map(async hub =>
    (await hub.list({ prefix: text, maxResults: MAX_FOUND }, signal)).workflows.map(({ id, name, status }) =>
      ({ title: id, detail: `${hub.name} · ${name} · ${status}`, href: hub.href(id) }))));
  return [
    ...hubs.filter(hub => hub.name.includes(text.toLowerCase()))
      .map(hub => ({ title: hub.name, detail: 'Hub', href: hub.href() })),
    ...runs.flatMap(result => result.value ?? []),
  ];
}
