/** The jobs of a deployment with their last runs, or with `run=ROLE/NUMBER` one run with its log. */
import { api, path } from '../../api.js';
import { navigate } from '../../links.js';
import { poll } from '../../live.js';
import {
  badge, button, card, confirmDestroy, emptyState, facts, field, formDialog, formatDuration, formatTime, h, notice, patch,
  sentence, table, timeAgo, toast,
} from '../../ui/index.js';
import { pagedTable } from '../../ui/paged-table.js';
import { addJob, commandLine, removeJob } from './added-jobs.js';
import { newRequestId } from './changes.js';
import { gapRecord, parseRecords } from './log-feed.js';
import { logPane } from './log-pane.js';
import { deploymentHref, staleNotice, stateBadge } from './parts.js';

const RUN_POLL_MILLIS = 1000;
const MAX_PAGES_PER_READING = 16;
const TRIGGERS = { Manual: 'By hand', Schedule: 'Schedule', Update: 'Update' };

const runName = ({ role, number }) => `${role}/${number}`;
const runPath = (live, { role, number }) => live.base + path`/jobs/${role}/runs/${number}`;
const runHref = (live, run) => deploymentHref(live.name, { tab: 'jobs', run: runName(run) });
const took = ({ startedAtMillis, endedAtMillis }) =>
  formatDuration(startedAtMillis && endedAtMillis && endedAtMillis - startedAtMillis);
const trigger = run => `${TRIGGERS[run.trigger] ?? run.trigger}${run.attempt > 1 ? `, attempt ${run.attempt}` : ''}`;

export const jobsTab = (view, live) => view.query.run ? showRun(view, live) : showJobs(view, live);

async function showJobs(view, live) {
  const stale = staleNotice();
  const jobs = table({
    label: 'Jobs', key: ({ role, added }) => added ? `added/${role}` : role,
    empty: emptyState({
      icon: 'clock', title: 'No jobs', text: 'A job is a command that ends, such as a migration or a nightly report.',
    }),
    columns: [
      { title: 'Job', cell: ({ role }) => h('span', { class: 'wrap' }, role) },
      {
        title: 'Command',
        cell: ({ added }) => added ? h('div', h('code', { class: 'wrap' }, h('bdi', commandLine(added.command))),
          h('div', { class: 'muted small wrap' }, `As role ${added.role}`)) : h('span', { class: 'muted' }, 'Of the package'),
      },
      {
        title: 'Runs',
        cell: ({ schedule, timeZone, beforeUpdate }) => schedule ? h('span', h('code', schedule), ` ${timeZone}`)
          : beforeUpdate ? 'Before an update' : 'By hand',
      },
      {
        title: 'Next run',
        cell: ({ nextMillis, overdue, added }) => added?.suspension
          ? h('div', badge('Suspended', 'warn'), h('div', { class: 'muted small wrap' }, sentence(added.suspension)))
          : overdue ? badge('Waits for another run', 'warn') : timeAgo(nextMillis),
      },
      {
        actions: true,
        cell: ({ role, added }) => live.may('operator') && [
          added && button('Remove', {
            kind: 'quiet', small: true, 'aria-label': `Remove ${role}`,
            onclick: () => removeJob(live, role).then(() => refresh()),
          }),
          !added?.suspension && button('Run', {
            icon: 'play', small: true, 'aria-label': `Run ${role}`, onclick: () => startRun(live, role),
          }),
        ],
      },
    ],
  });
  const runs = pagedTable(view, {
    label: 'Runs', key: runName, empty: emptyState({ icon: 'clock', title: 'No runs yet' }),
    columns: [
      { title: 'Run', cell: run => h('a', { href: runHref(live, run), class: 'wrap' }, runName(run)) },
      {
        title: 'State',
        cell: ({ state, error }) =>
          h('div', stateBadge(state), error && h('div', { class: 'muted small wrap instance-error' }, error)),
      },
      { title: 'Exit code', align: 'right', cell: ({ exitCode }) => exitCode ?? '–' },
      { title: 'Trigger', cell: trigger },
      { title: 'Started', class: 'nowrap', cell: ({ startedAtMillis }) => timeAgo(startedAtMillis) },
      { title: 'Took', align: 'right', class: 'nowrap', cell: took },
      { actions: true, cell: run => stopButton(live, run, { small: true }) },
    ],
  });
  const refresh = await poll(async () => {
    const listing = await api.get(`${live.base}/jobs`, { signal: view.signal });
    jobs.update(listing.jobs);
    runs.update(listing.runs.sort((a, b) => b.dueMillis - a.dueMillis || b.number - a.number));
    stale.show();
  }, { signal: view.signal, onError: stale.show });
  const actions = live.may('operator') && live.deployment.roles.length > 0
    && button('Add job', { icon: 'plus', onclick: () => addJob(live).then(() => refresh()) });
  return [stale, card({ title: 'Jobs', flush: true, actions }, jobs), card({ title: 'Last runs', flush: true }, runs)];
}

async function showRun(view, live) {
  const [role, number] = view.query.run.split('/');
  const pane = logPane({ label: 'Log of the run' });
  pane.classList.add('of-run');
  const [actions, summary] = [h('div', { class: 'row' }), h('div', { class: 'stack' })];
  const stale = staleNotice();
  const complete = new AbortController();
  let offset = 0;

  async function read() {
    for (let pages = 0; pages < MAX_PAGES_PER_READING; pages++) {
      const { log, ...run } = await api.get(runPath(live, { role, number }), { query: { offset }, signal: view.signal });
      offset = log.nextOffset;
      pane.add([...log.skipped ? [gapRecord('A part of the log is not available any more.')] : [], ...parseRecords(log.text)]);
      pane.explain(run.trigger === 'Interactive' ? 'The output of an interactive run is not kept.'
        : run.endedAtMillis ? 'The run has written nothing.' : 'Nothing has been written yet.');
      patch(actions, button('All runs', { icon: 'left', kind: 'quiet', href: deploymentHref(live.name, { tab: 'jobs' }) }),
        stopButton(live, run)
          || live.may('operator') && run.trigger !== 'Interactive'
            && button('Run again', { icon: 'play', onclick: () => startRun(live, role, run.arguments) }));
      patch(summary, runFacts(live, run), run.error
        && notice({ tone: run.state === 'Stopped' ? 'neutral' : 'bad' }, h('span', { class: 'wrap' }, sentence(run.error))));
      stale.show();
      if (!log.text) {
        if (run.endedAtMillis) complete.abort();
        return;
      }
    }
  }

  await poll(read, {
    signal: AbortSignal.any([view.signal, complete.signal]), everyMillis: RUN_POLL_MILLIS, onError: stale.show,
  });
  requestAnimationFrame(pane.toEnd);
  return [stale, card({ title: h('span', { class: 'wrap' }, `Run ${role}/${number}`), actions }, summary),
    card({ flush: true }, pane)];
}

const runFacts = (live, run) => facts([
  ['State', [stateBadge(run.state), run.exitCode !== null && ` with exit code ${run.exitCode}`]],
  run.arguments.length > 0 && ['Arguments', run.arguments.map(text => [h('code', { class: 'wrap' }, h('bdi', text)), ' '])],
  ['Trigger', `${trigger(run)}, with version ${run.version}`],
  run.startedAtMillis && ['Started', `${formatTime(run.startedAtMillis)}${run.node ? ` on ${run.node}` : ''}`],
  run.startedAtMillis && run.endedAtMillis && ['Took', took(run)],
  run.retriedAs && ['Tried again as',
    h('a', { href: runHref(live, { ...run, number: run.retriedAs }) }, `${run.role}/${run.retriedAs}`)],
]);

async function startRun(live, role, given = []) {
  const requestId = newRequestId();
  const run = await formDialog({
    title: `Run ${role}`, submit: 'Run',
    fields: field({
      label: 'Arguments (optional)', name: 'text', type: 'textarea', rows: 3, mono: true, value: given.join('\n'),
      hint: 'One argument a line, without quotes. No shell reads them.',
    }),
    onsubmit: ({ text }) =>
      api.post(live.base + path`/jobs/${role}/runs`, { requestId, arguments: text.split('\n').filter(line => line !== '') }),
  });
  if (run) navigate(runHref(live, run));
}

const stopButton = (live, run, options) => !run.endedAtMillis && live.may('operator') && button('Stop', {
  icon: 'stop', 'aria-label': `Stop ${runName(run)}`, ...options,
  onclick: () => void confirmDestroy({
    title: `Stop the run ${runName(run)}?`, submit: 'Stop run', text: 'It ends where it is. What it has done so far stays.',
    recovery: 'It cannot go on later, but you can run the job again.',
    async action() {
      await api.post(`${runPath(live, run)}/stop`, {});
      toast(`Stopping ${runName(run)}.`, { tone: 'info' });
    },
  }),
});
