import { may } from '../../access.js';
import { api } from '../../api.js';
import { loadStyles } from '../../ui/index.js';
import { showDeployment } from './detail.js';
import { showList } from './list.js';
import { deploymentHref, entitiesHref, projectOf } from './parts.js';

await loadStyles(new URL('deployments.css', import.meta.url));

export const routes = { '/deployments': showList, '/deployments/:name': showDeployment };

/** Finds deployments, their roles, with further words their tabs, as in "shop logs", and entities, as in "shop/cart/42". */
export async function search(text, signal) {
  const words = text.toLowerCase().split(/[\s/]+/).filter(Boolean);
  const matches = name => words.every(word => name.includes(word));
  const { deployments } = await api.get('/deployments', { signal });
  const named = deployments.filter(({ name }) => matches(name)).sort((a, b) => a.name.length - b.name.length);
  const others = deployments.filter(({ name }) => !matches(name));
  const [, ofDeployment, ofRole, key] = /^([^/]+)\/([^/]+)\/(.+)$/.exec(text) ?? [];
  const operated = deployments.filter(deployment => may('operator', `deployment/${deployment.name}`, projectOf(deployment)));
  const isEntity = operated.find(({ name }) => name === ofDeployment)?.roles
    .some(({ name, kind }) => name === ofRole && kind === 'entity');
  return [
    ...isEntity ? [{ title: text, detail: 'Entity', href: entitiesHref(ofDeployment, ofRole, key) }] : [],
    ...named.map(({ name, roles }) => ({
      title: name, detail: roles.map(role => role.name).join(', '), href: deploymentHref(name),
    })),
    ...others.flatMap(({ name, roles }) => roles.filter(role => matches(`${name} ${role.name}`)).map(role => ({
      title: `${name}/${role.name}`, detail: role.kind === 'job' ? 'Job' : 'Role',
      href: deploymentHref(name, { tab: role.kind === 'job' ? 'jobs' : null }),
    }))),
    ...others.filter(({ name }) => words.some(word => name.includes(word))).flatMap(({ name, roles }) =>
      ['logs', 'requests', ...roles.some(({ kind }) => kind === 'entity') ? ['entities'] : [], 'builds', 'history', 'settings']
        .filter(tab => !['entities', 'settings'].includes(tab) || operated.some(deployment => deployment.name === name))
        .filter(tab => matches(`${name} ${tab}`))
        .map(tab => ({ title: `${name}: ${tab}`, href: deploymentHref(name, { tab }) }))),
  ];
}
