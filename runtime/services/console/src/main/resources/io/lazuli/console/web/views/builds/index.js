/** Builds. Their deployment need not exist yet, so a link also names the project. */
import { loadStyles, pageHeader } from '../../ui/index.js';
import { showBuild } from './build.js';
import { buildsCard } from './list.js';

await loadStyles(new URL('../deployments/deployments.css', import.meta.url));

export const routes = { '/builds': showBuilds, '/builds/:name': showBuilds, '/builds/:name/:number': showBuild };

async function showBuilds(view) {
  const { name } = view.params;
  view.root.append(pageHeader(name ? { title: `Builds of ${name}`, crumbs: [{ label: 'Builds', href: '#/builds' }] }
    : { title: 'Builds' }));
  view.root.append(...await buildsCard(view, name, view.query.project));
}
