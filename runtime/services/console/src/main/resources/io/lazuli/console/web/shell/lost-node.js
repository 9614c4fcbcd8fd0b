/** Notices that the node that served the page is gone. All that this needs is loaded with the page. */
import { choiceQuery } from '../access.js';
import { api } from '../api.js';
import { latest, publish, subscribe } from '../live.js';
import { fragmentFor } from '../session.js';
import { button } from '../ui/button.js';
import { h, patch, setChildren } from '../ui/dom.js';
import { formatTime } from '../ui/format.js';
import { notice } from '../ui/layout.js';
import { toast } from '../ui/toast.js';

const PROBE_TIMEOUT_MILLIS = 5000;
const MAX_LINKS = 4;
/** What a proxy answers for a node that is gone. */
const PROXY_FAILURES = [502, 503, 504];
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;

const ask = path => api.get(path, { signal: AbortSignal.timeout(PROBE_TIMEOUT_MILLIS) });
const isAnswer = error => error.status > 0 && (error.code !== '' || !PROXY_FAILURES.includes(error.status));

/** What starts a node. The cloud of `lazuli up` is in development mode, and `init` and `join` make a service of systemd. */
export const startCommand = ({ mode }) => mode === 'development' ? 'lazuli up' : 'sudo systemctl start lazuli';

/** An element that says so while the node does not answer, and links the same view on the other nodes. */
export function lostNodeBanner(onLost) {
  const element = h('div', { class: 'lost-node', role: 'alert' });
  let lostAtMillis;
  let probing = false;

  function show() {
    if (!lostAtMillis) return;
    const consoles = consolesOf(latest('status'));
    const own = consoles.find(({ url }) => url.origin === location.origin);
    const others = consoles.filter(other => other !== own && other.alive).slice(0, MAX_LINKS);
    patch(element, notice({
      tone: 'bad', title: `${own?.id ?? 'The node that serves this page'} does not answer.`,
      actions: others.map(({ id, url }) =>
        button(`Open on ${id}`, { href: `${url.origin}/${choiceQuery()}${fragmentFor(url)}`, small: true })),
    }, `What you see is from before ${formatTime(lostAtMillis).slice(11)}. The page goes on when the node is back.`,
    own && [' If it is down, run ', h('code', startCommand(latest('status'))), ' on its machine.']));
  }

  /** The stream also ends when the session does, or when the node has too many. Only a request tells these apart. */
  async function probe() {
    if (probing) return;
    probing = true;
    // The session needs nothing from other nodes, so a node answers it at once even in a cloud that is ill.
    if (await ask('/session').then(() => true, isAnswer)) {
      await ask('/status').then(status => publish('status', status), () => {});
    } else {
      lostAtMillis ??= Date.now();
      onLost();
      show();
    }
    probing = false;
  }

  subscribe('interrupted', probe);
  subscribe('status', () => {
    if (!lostAtMillis) return;
    lostAtMillis = undefined;
    setChildren(element);
    toast('The node answers again.');
    document.querySelectorAll('main .failed > .retry').forEach(retry => retry.click());
  });
  addEventListener('lazuli:navigate', show);
  // A filter changes the address without an event.
  for (const name of ['pointerenter', 'focusin']) {
    element.addEventListener(name, () => element.querySelectorAll('a').forEach(link => { link.hash = fragmentFor(link); }));
  }
  return element;
}

/** The nodes that serve a console. On one machine they keep the page's name for it, which the session's cookie goes by. */
function consolesOf(status) {
  return (status?.nodes ?? []).filter(node => node.endpoints.admin).map(node => {
    const address = node.endpoints.console ?? node.endpoints.admin;
    const url = new URL(address.includes('://') ? address : `http://${address}`);
    if (LOOPBACK.test(url.hostname) && LOOPBACK.test(location.hostname)) url.hostname = location.hostname;
    return { id: node.id, url, alive: node.state === 'up' };
  });
}
