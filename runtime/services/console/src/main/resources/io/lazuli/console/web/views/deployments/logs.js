import { poll } from '../../live.js';
import { card, filterField, formatNumber, h, notice, patch, plural, sentence } from '../../ui/index.js';
import { LogFeed } from './log-feed.js';
import { MAX_RECORDS, logPane } from './log-pane.js';
import { instanceName, pauseSwitch } from './parts.js';

const POLL_MILLIS = 1500;
/** Each costs a request at every reading. */
const MAX_FOLLOWED_INSTANCES = 20;

export async function logsTab(view, live) {
  const chosen = view.query.instance ?? '';
  const feed = new LogFeed(live.base, view.signal);
  const pane = logPane({ label: 'Log', withSources: !chosen.includes('/') });
  const problems = h('div', { class: 'stack live-slot', role: 'status' });
  const choice = h('select', { 'aria-label': 'Instance', onchange: () => view.setQuery({ instance: choice.value }) });
  const pause = pauseSwitch(() => pane.toEnd());
  // The copies of an instance, during an update or staged, share one log.
  const instances = () => [...new Map([...live.staged, ...live.instances].map(one => [instanceName(one), one])).values()];

  live.watch(() => {
    const roles = [...Map.groupBy(instances(), instance => instance.role)];
    const values = roles.flatMap(([role, own]) =>
      [...own.length > 1 && roles.length > 1 ? [role] : [], ...own.map(instanceName)]);
    patch(choice, [...new Set(['', ...values, chosen])].map(value =>
      h('option', { value }, value.includes('/') ? value : value ? `All of ${value}` : 'All instances')));
    if (choice.value !== chosen) choice.value = chosen;
  });

  async function read() {
    if (pause.paused) return;
    const wanted = instances().filter(instance => instance.node && ['', instance.role, instanceName(instance)].includes(chosen));
    const { records, failures } = await feed.read(wanted.slice(0, MAX_FOLLOWED_INSTANCES));
    pane.add(records);
    pane.explain(wanted.length > 0 ? 'Nothing has been written yet. New lines appear here.'
      : 'No instance runs, so there is no log to read.');
    const [first, ...others] = failures;
    patch(problems,
      first && notice({
        tone: 'warn',
        title: `The log of ${first.name}${others.length ? ` and ${plural(others.length, 'other')}` : ''} cannot be read now`,
      }, sentence(first.error.message)),
      wanted.length > MAX_FOLLOWED_INSTANCES
        && notice({}, `These are the first ${MAX_FOLLOWED_INSTANCES} of ${wanted.length} instances. Choose one to see it.`));
  }

  const filter = filterField({
    label: 'Filter lines', value: view.query.filter,
    onchange(text) {
      view.replaceQuery({ filter: text });
      pane.filter(text);
    },
  });
  pane.filter(view.query.filter ?? '');
  // A node that does not answer must not hold up the controls.
  poll(read, { signal: view.signal, everyMillis: POLL_MILLIS }).catch(error => pane.explain(sentence(error.message)));
  return [
    h('div', { class: 'toolbar' }, choice, filter, h('span', { class: 'spacer' }), pause), problems, card({ flush: true }, pane),
    h('p', { class: 'muted small' },
      `The page keeps the last ${formatNumber(MAX_RECORDS)} lines, and the filter searches those.`),
  ];
}
