/** The field for SQL. */
import { api, path } from '../../api.js';
import { navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import { button, card, formDialog, h } from '../../ui/index.js';
import { nameFields, reportHref, saveReport } from '../reports/parts.js';
import { downloadButtons } from '../results/result.js';
import { runCard } from '../results/run-card.js';
import { queryOf, sqlEditor } from '../results/sql-editor.js';
import { openTab } from './header.js';

/** What was typed for each database. SQL may hold data, so it enters neither the address nor the browser's storage. */
const drafts = new Map();

export const proposeSql = (database, sql) => drafts.set(database, { sql });

export async function showSql(view) {
  const { signal, params: { name } } = view;
  await openTab(view, 'sql');
  let lastRun;
  const runButton = button('Run', {
    icon: 'play', kind: 'primary',
    async onclick() {
      if (!form.reportValidity()) return;
      lastRun = queryOf(editor.read());
      await result.run(run => api.post(path`/databases/${name}/query`, lastRun, { signal: run }));
    },
  });
  const editor = sqlEditor(drafts.get(name) ?? {}, { run: () => runButton.click() });
  const form = h('form', {
    class: 'stack', oninput: () => drafts.set(name, editor.read()),
    onsubmit(event) {
      event.preventDefault();
      runButton.click();
    },
  }, editor, h('div', { class: 'row' }, runButton, button('Save as report', {
    icon: 'report', onclick: detached(async () => form.reportValidity() && saveAsReport(name, editor.read())),
  })));
  const result = runCard({
    label: 'Result', signal, actions: downloadButtons(path`/databases/${name}/query/download`, name, () => lastRun, signal),
  });
  view.root.append(card({}, form), result);
}

async function saveAsReport(database, definition) {
  const saved = await formDialog({
    title: 'Save as report',
    fields: [nameFields({}), definition.parameters.length > 0 && h('p', { class: 'hint' }, 'The values become the defaults.')],
    onsubmit: ({ name, description }) => saveReport({ database, name }, { ...definition, description }, false),
  });
  if (saved) navigate(reportHref(saved.report));
}
