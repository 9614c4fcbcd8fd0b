/** The health of the cloud in one sentence, and below it what is wrong. */
import { button, h, icon, patch, plural } from '../../ui/index.js';
import { withCommands } from '../deployments/troubles.js';
import { issuesOf } from './issues.js';

const ISSUES_SHOWN = 3;
const MAX_ISSUES = 100;

/** `element.update(cloud)` takes what `issuesOf` takes, and `known`: whether deployments and instances could be read. */
export function healthCard() {
  const summary = h('div', { role: 'status' });
  const first = h('ul', { class: 'issues' });
  const rest = h('ul', { class: 'issues' });
  const restTitle = h('summary');
  const more = h('details', { class: 'more-issues' }, restTitle, rest);
  const element = h('section', { class: 'card health', 'aria-label': 'Health' }, summary, first, more);
  element.update = cloud => {
    const issues = issuesOf(cloud);
    const count = issues.length + cloud.work.more;
    const known = cloud.known && Boolean(cloud.backups) && cloud.work.unchecked.length === 0;
    const tone = issues.length === 0 ? 'ok' : issues.some(issue => issue.tone === 'bad') ? 'bad' : 'warn';
    patch(summary, h('div', { class: `health-summary tone-${tone}` }, h('span', { class: 'health-icon' }, icon(tone)), h('div',
      h('h2', issues[0]?.headline ?? (known ? 'Everything is running.' : 'All nodes are up.')),
      h('p', issues.length === 0 ? calm(cloud) : `${plural(count, 'thing needs', 'things need')} attention.`),
      cloud.work.unchecked.map(reason => h('p', { class: 'small' }, withCommands(reason))))));
    patch(first, issues.slice(0, ISSUES_SHOWN).map(line));
    patch(rest, issues.slice(ISSUES_SHOWN, MAX_ISSUES).map(line));
    patch(restTitle, `${issues.length - ISSUES_SHOWN} more`);
    first.hidden = issues.length === 0;
    more.hidden = issues.length <= ISSUES_SHOWN;
  };
  return element;
}

function calm({ status, instances }) {
  const nodes = status.nodes.filter(node => node.state === 'up').length;
  const ready = instances.filter(instance => instance.state === 'Ready' && !instance.done).length;
  const copies = Math.min(...status.groups.map(group => group.replicas.filter(replica => replica.alive).length));
  const parts = [nodes > 0 ? `${plural(nodes, 'node')} up` : 'The cloud serves',
    ready > 0 && `${plural(ready, 'instance')} ready`,
    status.placement?.complete === false ? 'checking the copies of blobs'
      : status.groups.length > 0 && `${plural(copies, 'copy', 'copies')} of your data`];
  return parts.filter(Boolean).join(' · ');
}

const line = ({ tone, title, error, advice, link }) => h('li', h('span', { class: `tone-${tone}` }, icon(tone)),
  h('div', h('strong', withCommands(title)), error && h('div', { class: 'mono issue-error' }, error),
    advice && h('div', { class: 'muted' }, withCommands(advice))),
  [link].flat().filter(Boolean).map(one => button(one.label, { href: one.href, small: true })));
