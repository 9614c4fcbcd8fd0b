/** The schedule that writes a report into a container. */
import { may } from '../../access.js';
import { api } from '../../api.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, confirmDestroy, facts, field, formDialog, h, notice, patch, sentence, timeAgo, toast, troubleBox, userText,
} from '../../ui/index.js';
import { blobHref } from '../containers/places.js';
import { reportPath } from './parts.js';
import { valueFields, valuesIn } from './values.js';

const POLL_MILLIS = 10_000;
/** Until the first run has ended. */
const FIRST_POLL_MILLIS = 2000;

export function scheduleCard(view, saved) {
  const { signal } = view;
  const [content, trouble] = [h('div', { class: 'stack' }, scheduleState(saved)), troubleBox()];
  const read = async () => {
    const now = await api.get(reportPath(saved.report), { signal });
    patch(content, now.schedule ? scheduleState(now) : h('p', 'The schedule has ended.'));
    patch(trouble);
  };
  const everyMillis = saved.schedule.writtenAtMillis > 0 || saved.schedule.failure ? POLL_MILLIS : FIRST_POLL_MILLIS;
  void poll(() => read().catch(trouble.show), { signal, everyMillis });
  return card({
    title: 'Schedule', subtitle: 'A link to latest.csv feeds a spreadsheet. Open that file to make one.',
    actions: [
      button('Change', { icon: 'edit', 'aria-label': 'Change the schedule', onclick: detached(() => setSchedule(view, saved)) }),
      button('End', { icon: 'stop', 'aria-label': 'End the schedule', onclick: detached(() => endSchedule(view, saved.report)) }),
    ],
  }, trouble, content);
}

function scheduleState({ report, schedule: { plan, setBy, nextAtMillis, writtenAtMillis, lastBlob, failure } }) {
  const file = name => {
    const text = userText(name);
    const opens = writtenAtMillis > 0 && may('operator', `account/${plan.account}`);
    return opens ? h('a', { href: blobHref({ ...plan, name }) }, text) : text;
  };
  const values = Object.entries(plan.values);
  return [
    failure !== '' && notice({ tone: 'bad', title: 'The last run has failed' }, sentence(failure)),
    facts([
      ['When', [h('code', plan.cron), ` ${plan.timeZone || 'UTC'}`]],
      ['Next run', nextAtMillis > 0 ? timeAgo(nextAtMillis) : 'None: it has stopped'],
      ['Last written', writtenAtMillis > 0 ? timeAgo(writtenAtMillis) : 'Not yet'],
      ['Container', `${plan.container} of ${plan.account}`],
      ['Files', [h('div', file(`${plan.folder || report.name}/latest.csv`)), lastBlob !== '' && h('div', file(lastBlob))]],
      values.length > 0 && ['Values', values.map(([name, value]) => h('div', userText(`${name} = ${value}`)))],
      ['Set by', setBy],
    ]),
  ];
}

export async function setSchedule(view, { report, schedule }) {
  const plan = schedule?.plan ?? { cron: '0 6 * * *', timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone };
  const values = valueFields(report.parameters, schedule ? new Map(Object.entries(plan.values)) : valuesIn(view.query));
  const input = (label, name, more) => field({ label, name, value: plan[name], ...more });
  const done = await formDialog({
    title: `Schedule ${report.name}`,
    fields: [
      h('p', 'Now and at each due time, the result is written as a CSV file with the date in its name, and as latest.csv.'),
      h('div', { class: 'field-grid' },
        input('When', 'cron', { required: true, mono: true, hint: 'Minute, hour, day, month and weekday, or @daily.' }),
        input('Time zone', 'timeZone', { placeholder: 'UTC', hint: 'Such as Europe/Berlin.' }),
        input('Storage account', 'account', { required: true }), input('Container', 'container', { required: true })),
      input('Folder', 'folder', { placeholder: report.name }),
      values.length > 0 && [h('h3', 'Parameters'), h('div', { class: 'field-grid' }, values)],
    ],
    onsubmit: typed => api.put(`${reportPath(report)}/schedule`, {
      ...Object.fromEntries(Object.entries(typed).map(([name, text]) => [name, text.trim()])),
      values: Object.fromEntries(values.read()),
    }),
  });
  if (!done) return;
  toast(`Scheduled ${report.name}.`);
  await view.reload();
}

const endSchedule = async (view, report) => await confirmDestroy({
  title: 'End the schedule?', names: [report.name], submit: 'End schedule', recovery: 'The files that it has written stay.',
  action: () => api.delete(`${reportPath(report)}/schedule`),
}) && view.reload();
