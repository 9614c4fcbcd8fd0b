// What a workflow or a durable entity waits for, in the node's words.
import { formatDuration, formatNumber, formatTime, h, notice, plural, timeAgo, userText } from '../../ui/index.js';

/** `waits` are the first of `count`. */
export function waitsNotice(hub, waits, count = waits.length) {
  const line = wait => h('li', linked(wait.text, linksOf(hub, wait)), ', ',
    h('span', { class: 'muted' }, `since ${formatTime(wait.sinceMillis)} (`, timeAgo(wait.sinceMillis), ')',
      wait.untilMillis && [`, until ${formatTime(wait.untilMillis)} (`, timeAgo(wait.untilMillis), ')'],
      wait.outSinceMillis && `, out for ${formatDuration(Math.max(0, Date.now() - wait.outSinceMillis))}`,
      wait.deliveries > 1 && `, handed out ${wait.deliveries} times`,
      wait.crashes && `, after ${plural(wait.crashes, 'crash', 'crashes')} of its instance`));
  const more = count - waits.length;
  return waits.length > 0 && notice({ tone: waits.some(wait => wait.stuck) ? 'warn' : 'info', title: 'It waits for' },
    h('ul', { class: 'workflow-waits' }, waits.map(line), more > 0 && h('li', `${formatNumber(more)} more`)));
}

/** Makes links of the ids that the text quotes, which are given in its order. */
function linked(text, [link, ...later]) {
  if (!link) return userText(text);
  const start = text.indexOf(`'${link.id}'`) + 1;
  return start === 0 ? linked(text, later) : [userText(text.slice(0, start)), h('a', { href: link.href }, userText(link.id)),
    linked(text.slice(start + link.id.length), later)];
}

const linksOf = (hub, { entityId, workflowId }) => [
  entityId && { id: entityId, href: hub.entityHref(entityId) }, workflowId && { id: workflowId, href: hub.href(workflowId) },
].filter(Boolean);
