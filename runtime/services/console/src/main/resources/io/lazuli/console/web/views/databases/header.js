/** The top of every page of a database. */
import { DEFAULT_PROJECT, may, projectNames } from '../../access.js';
import { api, path } from '../../api.js';
import { href, navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import { button, pageHeader, tabs, timeAgo } from '../../ui/index.js';
import { projectLink } from '../projects/parts.js';
import { deleteDatabase } from './dialogs.js';
import { stateBadges } from './parts.js';

const TABS = [
  ['', 'Overview'], ['tables', 'Tables'], ['sql', 'SQL'], ['sessions', 'Sessions'], ['statements', 'Slow statements'],
];

export function databaseHeader(database, tab, badge = stateBadges(database)) {
  const { name, project } = database;
  const header = pageHeader({
    title: name, badge, crumbs: [{ label: 'Databases', href: href(['databases']) }], subtitle: origin(database),
    actions: [
      button('Events', { icon: 'events', href: href(['events'], { kind: 'database', subject: name }) }),
      may('owner', `database/${name}`, project) && button('Delete database', {
        icon: 'trash', onclick: detached(async () => await deleteDatabase(database) && navigate(href(['databases']))),
      }),
    ],
  });
  return !may('operator', `database/${name}`, project) ? [header]
    : [header, tabs(TABS.map(([id, label]) => ({ id, label, href: href(['databases', name, id].filter(Boolean)) })), tab)];
}

/** Begins the view of a tab with data. */
export async function openTab({ root, signal, params: { name } }, tab) {
  root.append(...databaseHeader(await api.get(path`/databases/${name}`, { signal }), tab));
}

const origin = ({ majorVersion, createdAtMillis, project }) => [`PostgreSQL ${majorVersion}, created `, timeAgo(createdAtMillis),
  projectNames().some(name => name !== DEFAULT_PROJECT) && [' in the project ', projectLink(project)]];
