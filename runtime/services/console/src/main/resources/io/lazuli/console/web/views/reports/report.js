/** One report: its parameters and its result. Who may change it also gets its schedule and its SQL. */
import { api } from '../../api.js';
import { href, navigate } from '../../links.js';
import { detached } from '../../ui/detached.js';
import { button, card, confirmDestroy, emptyState, h, pageHeader, timeAgo, toast, userText } from '../../ui/index.js';
import { downloadButtons } from '../results/result.js';
import { runCard } from '../results/run-card.js';
import { CRUMBS, databaseLink, editorHref, mayEdit, named, readReports, reportPath } from './parts.js';
import { scheduleCard, setSchedule } from './schedule.js';
import { missingIn, valuesFor, valuesForm, valuesIn } from './values.js';

export async function showReport(view) {
  const { signal, params } = view;
  const report = named((await readReports(params.database, signal)).reports, 'report', params);
  const saved = mayEdit(report) && await api.get(reportPath(report), { signal });
  const failing = saved.schedule?.failure;
  const body = () => ({ values: valuesFor(report, valuesIn(view.query)) });
  const result = runCard({
    label: report.name, signal, actions: downloadButtons(`${reportPath(report)}/download`, report.name, body, signal),
  });
  const waiting = emptyState({ icon: 'filter', title: 'This report needs values', text: 'Fill in its parameters, and run it.' });
  const run = () => {
    waiting.remove();
    return result.run(running => api.post(`${reportPath(report)}/run`, body(), { signal: running }));
  };
  view.root.append(...[
    pageHeader({
      title: report.name, crumbs: CRUMBS,
      subtitle: [report.description !== '' && h('div', userText(report.description)), 'A report on ', databaseLink(report)],
      actions: [
        report.parameters.length === 0 && button('Refresh', { icon: 'refresh', onclick: run }), saved && actions(view, saved),
      ],
    }),
    failing && scheduleCard(view, saved), report.parameters.length > 0 && valuesForm(view, report.parameters, run),
    waiting, result, saved.schedule && !failing && scheduleCard(view, saved),
    saved && card({ title: 'SQL', subtitle: ['Saved ', timeAgo(report.savedAtMillis), ` by ${saved.savedBy}`] },
      h('pre', { class: 'code', tabindex: 0 }, saved.sql)),
  ].filter(Boolean));
  if (missingIn(report, valuesIn(view.query)).length === 0) void run();
}

const actions = (view, saved) => [
  button('Edit', { icon: 'edit', href: editorHref(saved.report) }),
  !saved.schedule && button('Schedule', { icon: 'clock', onclick: detached(() => setSchedule(view, saved)) }),
  button('Delete report', {
    icon: 'trash', iconOnly: true, onclick: detached(async () => await remove(saved.report) && navigate(href(['reports']))),
  }),
];

const remove = report => confirmDestroy({
  title: 'Delete report?', names: [report.name],
  text: 'Its schedule ends, and a page that has no other report goes too. Files that it has written stay.',
  async action() {
    await api.delete(reportPath(report));
    toast(`Deleted the report ${report.name}.`);
  },
});
