/** One build, with its log as it comes. */
import { api, path } from '../../api.js';
import { poll } from '../../live.js';
import { card, h, notice, pageHeader, patch, sentence, timeAgo, troubleBox, userText } from '../../ui/index.js';
import { COLOR_CODES } from '../deployments/log-feed.js';
import { logPane, MAX_RECORDS } from '../deployments/log-pane.js';
import { stateBadge } from '../deployments/parts.js';
import { buildsHref, commitName, durationOf, stopButton } from './parts.js';

const POLL_MILLIS = 1000;
const MAX_READS_PER_POLL = 20;
const GAP = { level: 'GAP', text: 'Earlier lines are no longer kept.' };

export async function showBuild(view) {
  const { params: { name, number }, query: { project }, signal } = view;
  const [state, subtitle, actions] = [h('span'), h('span'), h('div', { class: 'row' })];
  const [trouble, reason] = [troubleBox(), h('div', { class: 'live-slot' })];
  const pane = logPane({ label: 'Log of the build' });
  const append = appenderTo(pane);
  let offset = 0;
  let complete = false;
  view.root.append(pageHeader({
    title: `Build ${number}`, badge: state, subtitle, actions,
    crumbs: [{ label: 'Builds', href: '#/builds' }, { label: name, href: buildsHref({ deployment: name, project }) }],
  }));

  function draw(build) {
    patch(state, stateBadge(build.state));
    patch(subtitle, build.recipe && `${build.recipe} · `, build.commit && ['commit ', commitName(build.commit), ' · '],
      'started ', timeAgo(build.createdAtMillis), ' by ', userText(build.startedBy),
      build.startedAtMillis && ` · ${durationOf(build)} on ${build.node}`);
    patch(actions, stopButton(build, () => refresh()));
    patch(reason, build.reason
      && notice({ tone: ['Failed', 'Lost'].includes(build.state) ? 'bad' : 'info' }, sentence(build.reason)));
    pane.explain(complete ? 'The build has no log.' : 'No line yet.');
  }

  const refresh = await poll(async () => {
    for (let reads = 0; !complete && reads < MAX_READS_PER_POLL; reads++) {
      const build = await api.get(path`/deployments/${name}/builds/${number}`, { query: { offset, project }, signal });
      offset = build.log.nextOffset;
      complete = Boolean(build.endedAtMillis) && !build.log.more;
      append(build.log, complete);
      draw(build);
      if (!build.log.more) break;
    }
    patch(trouble);
  }, { signal, everyMillis: POLL_MILLIS, onError: trouble.show });
  view.root.append(trouble, reason,
    card({ title: 'Log', subtitle: `At most the last ${MAX_RECORDS} lines.`, flush: true }, pane));
  pane.toEnd();
}

/** A part of a log may end within a line. */
function appenderTo(pane) {
  let begun = '';
  return ({ text, skipped }, complete) => {
    const lines = ((skipped ? '' : begun) + text).split('\n');
    begun = lines.pop();
    if (complete && begun) lines.push(begun);
    pane.add([...skipped ? [GAP] : [], ...lines.map(line => ({ level: '', text: line.replace(COLOR_CODES, '') || ' ' }))]);
  };
}
