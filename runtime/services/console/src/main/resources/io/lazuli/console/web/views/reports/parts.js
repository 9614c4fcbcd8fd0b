/** What the pages of reports share. */
import { may } from '../../access.js';
import { api, ApiError, path } from '../../api.js';
import { href } from '../../links.js';
import { field, h, toast } from '../../ui/index.js';

const NAME = /^[a-z0-9][a-z0-9_-]{0,62}$/;
export const NAME_RULE = '1 to 63 lower-case letters, digits, hyphens and underscores, with a letter or a digit first.';

export const CRUMBS = [{ label: 'Reports', href: href(['reports']) }];

export const reportHref = ({ database, name }, query) => href(['reports', database, name], query);
export const editorHref = ({ database, name }) => href(['reports', database, name, 'edit']);
export const pageHref = ({ database, name }) => href(['reports', database, name, 'page']);
export const reportPath = ({ database, name }) => path`/databases/${database}/reports/${name}`;

export const mayEdit = ({ database, project }) => may('operator', `database/${database}`, project);

export const databaseLink = ({ database, project }) => may('reader', `database/${database}`, project)
  ? h('a', { class: 'wrap', href: href(['databases', database]) }, database) : database;

/** Gives { reports, pages }. It is the only list that a runner may read. */
export const readReports = (database, signal) => api.get('/reports', { query: { database, project: null }, signal });

export function named(list, kind, { database, name }) {
  const found = list.find(one => one.name === name);
  if (!found) throw new ApiError(404, 'NotFound', `The database ${database} has no ${kind} ${name} that you may run.`);
  return found;
}

export function checkedName(text) {
  if (!NAME.test(text.trim())) throw new Error(`A name has ${NAME_RULE}`);
  return text.trim();
}

/** A report that is saved keeps its name. */
export const nameFields = ({ name, description = '' }) => [
  !name && field({ label: 'Name', name: 'name', required: true, autofocus: true, hint: NAME_RULE }),
  field({ label: 'Description', name: 'description', value: description, hint: 'What it shows, for those who run it.' }),
];

export async function saveReport({ database, name }, definition, replace) {
  const saved = await api.put(reportPath({ database, name: checkedName(name) }), definition, { query: { replace } });
  toast(`Saved the report ${saved.report.name}.`);
  return saved;
}
