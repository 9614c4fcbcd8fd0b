/** A page of reports, each of which refreshes itself. */
import { api } from '../../api.js';
import { href, navigate } from '../../links.js';
import { poll } from '../../live.js';
import { detached } from '../../ui/detached.js';
import {
  button, card, emptyState, formatDuration, formatTime, h, loadingState, pageHeader, patch, userText,
} from '../../ui/index.js';
import { resultView } from '../results/result.js';
import { failureNotice } from '../results/run-card.js';
import { deletePage, editPage } from './page-dialogs.js';
import { CRUMBS, databaseLink, mayEdit, named, readReports, reportHref, reportPath } from './parts.js';
import { asQuery, isRequired, missingIn, valuesFor, valuesForm, valuesIn } from './values.js';

/** A browser has six connections to a node, and the database has few for all who look. */
const MAX_RUNS = 2;

export async function showPage(view) {
  const { signal, params } = view;
  const listed = await readReports(params.database, signal);
  const page = named(listed.pages, 'page', params);
  const reports = page.reports.flatMap(name => listed.reports.filter(report => report.name === name));
  const parameters = sharedParameters(reports);
  const inTurn = limiter(MAX_RUNS);
  const tiles = reports.map(report => tile(view, report, inTurn));
  const refresh = () => Promise.all(tiles.map(one => one.refresh()));
  const pause = page.refreshSeconds > 0 && keepRefreshing(tiles, page.refreshSeconds * 1000, signal);
  if (!pause) void refresh();
  view.root.append(
    pageHeader({
      title: page.name, crumbs: CRUMBS,
      subtitle: ['Reports on ', databaseLink(page), pause && `, refreshed every ${formatDuration(page.refreshSeconds * 1000)}`],
      actions: [button('Refresh', { icon: 'refresh', onclick: refresh }), pause, mayEdit(page) && [
        button('Edit', { icon: 'edit', onclick: detached(async () => await editPage(listed, page) && view.reload()) }),
        button('Delete page', {
          icon: 'trash', iconOnly: true, onclick: detached(async () => await deletePage(page) && navigate(href(['reports']))),
        }),
      ]],
    }),
    ...parameters.length > 0 ? [valuesForm(view, parameters, refresh)] : [],
    tiles.length > 0 ? h('div', { class: 'tiles' }, tiles) : emptyState({ icon: 'report', title: 'This page has no reports' }));
}

/** Parameters of one name share an input. It is never required, since the other reports can run without it. */
const sharedParameters = reports => [...Map.groupBy(reports.flatMap(report => report.parameters), ({ name }) => name)]
  .map(([name, all]) => {
    const common = key => all.every(one => one[key] === all[0][key]) ? all[0][key] : null;
    return { name, type: common('type') ?? 'text', defaultValue: common('defaultValue'), optional: !all.every(isRequired) };
  });

/** Gives a function that runs a task when fewer than `limit` are running. */
function limiter(limit) {
  const waiting = [];
  let free = limit;
  return async task => {
    if (--free < 0) await new Promise(go => waiting.push(go));
    try {
      return await task();
    } finally {
      free++;
      waiting.shift()?.();
    }
  };
}

/** Gives the button that pauses it. */
function keepRefreshing(tiles, everyMillis, signal) {
  let running;
  const element = button('Pause', { icon: 'pause', 'aria-pressed': false, onclick: toggle });
  function toggle() {
    running?.abort();
    running = running ? undefined : new AbortController();
    element.ariaPressed = !running;
    if (running) tiles.forEach(one => void poll(one.refresh, { signal: AbortSignal.any([signal, running.signal]), everyMillis }));
  }
  toggle();
  return element;
}

/** `element.refresh()` never fails. A tile has one run at most, waiting or under way. */
function tile(view, report, inTurn) {
  const { signal } = view;
  const result = Object.assign(resultView({ label: report.name, signal, brief: true }), { hidden: true });
  const [link, time, state] = [h('a', { href: reportHref(report) }, report.name), h('span', { class: 'muted small' }),
    h('div', { class: 'result-part' }, loadingState())];
  const subtitle = report.description !== '' && userText(report.description);
  const element = card({ title: link, subtitle, actions: time, flush: true }, state, result);
  const wanted = () => JSON.stringify(valuesFor(report, valuesIn(view.query)));
  let [running, asked, shown] = [];

  async function run() {
    const values = valuesIn(view.query);
    const missing = missingIn(report, values);
    asked = wanted();
    link.href = reportHref(report, asQuery(report.parameters, values));
    if (missing.length > 0) return showInstead(h('p', { class: 'muted' }, `It needs a value for ${missing.join(', ')}.`));
    try {
      const answer = await api.post(`${reportPath(report)}/run`, { values: valuesFor(report, values) }, { signal });
      [shown, result.hidden] = [asked, false];
      result.show(answer);
      patch(state);
      patch(time, `as of ${formatTime(Date.now()).slice(11)}`);
    } catch (error) {
      if (!signal.aborted) showInstead(failureNotice(error, shown === asked ? 'This is out of date' : undefined));
    }
  }

  /** The last result stays, unless it was one for other values. */
  function showInstead(message) {
    patch(state, message);
    if (shown === asked) return;
    [shown, result.hidden] = [undefined, true];
    patch(time);
  }

  async function runUntilCurrent() {
    do await inTurn(run); while (asked !== wanted() && !signal.aborted);
    running = undefined;
  }

  element.refresh = () => running ??= runUntilCurrent();
  return element;
}
