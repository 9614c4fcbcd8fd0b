/** Writes a new report, or changes one. */
import { api, path } from '../../api.js';
import { href, navigate } from '../../links.js';
import {
  button, card, emptyState, field, formValues, h, pageHeader, setChildren, whileBusy,
} from '../../ui/index.js';
import { failureNotice, runCard } from '../results/run-card.js';
import { queryOf, sqlEditor } from '../results/sql-editor.js';
import { CRUMBS, mayEdit, nameFields, reportHref, reportPath, saveReport } from './parts.js';

export async function showNewReport(view) {
  const { databases } = await api.get('/databases', { signal: view.signal });
  const names = databases.filter(({ name, project }) => mayEdit({ database: name, project })).map(({ name }) => name);
  view.root.append(pageHeader({ title: 'New report', crumbs: CRUMBS }), ...names.length > 0
    ? editorOf(view, { report: {} }, field({ label: 'Database', name: 'database', options: names }))
    : [emptyState({
      icon: 'database', title: 'No database to report on', text: 'A report needs a database whose data you may read.',
      action: button('Go to the databases', { href: href(['databases']) }),
    })]);
}

export async function showEditor(view) {
  const saved = await api.get(reportPath(view.params), { signal: view.signal });
  const { name } = saved.report;
  view.root.append(pageHeader({ title: `Edit ${name}`, crumbs: [...CRUMBS, { label: name, href: reportHref(saved.report) }] }),
    ...editorOf(view, saved));
}

function editorOf({ signal }, { report, sql }, databaseField) {
  const exists = Boolean(report.name);
  const typed = () => ({ ...report, ...formValues(form) });
  const preview = runCard({ label: 'Result', signal });
  const tryButton = button('Try it', {
    icon: 'play',
    onclick: () => preview.run(run =>
      api.post(path`/databases/${typed().database}/query`, queryOf(editor.read()), { signal: run })),
  });
  const editor = sqlEditor({ sql, parameters: report.parameters }, { report: true, run: () => tryButton.click() });
  const saveButton = button('Save', { type: 'submit', kind: 'primary' });
  const problem = h('div', { role: 'alert', class: 'form-problem' });

  async function save() {
    setChildren(problem);
    const saved = await saveReport(typed(), { ...editor.read(), description: typed().description }, exists);
    if (!signal.aborted) navigate(reportHref(saved.report));
  }

  const form = h('form', {
    class: 'stack',
    onsubmit(event) {
      event.preventDefault();
      whileBusy(saveButton, save).catch(error => setChildren(problem, failureNotice(error, 'The report is not saved')));
    },
  }, h('div', { class: 'field-grid' }, databaseField, nameFields(report)), editor, problem,
  h('div', { class: 'row' }, saveButton, tryButton,
    button('Cancel', { kind: 'quiet', href: exists ? reportHref(report) : href(['reports']) })));
  return [card({}, form), preview];
}
