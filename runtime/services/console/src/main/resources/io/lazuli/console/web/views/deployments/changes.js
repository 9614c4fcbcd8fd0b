/** A change of a deployment, as pairs of name and value: what it sets, and how careful its update is. */
import { api } from '../../api.js';
import { button, dialog, field, h, nodeMessage, notice, patch } from '../../ui/index.js';

const UPDATE_DOMAINS = 5;
const PROPERTIES = ['instances', 'memory', 'routes'];

/** With it a request can be sent again. `crypto.randomUUID` is missing on plain HTTP. */
export const newRequestId = () => [...crypto.getRandomValues(new Uint32Array(4))].map(word => word.toString(16)).join('-');

/** A query from pairs, whose names may repeat. Pairs without a value are left out. */
export const changeQuery = pairs => `?${new URLSearchParams(pairs.filter(([, value]) => value !== undefined && value !== ''))}`;

/** Sends a change by 'post' or 'put'. Settings, keys and references to secrets go in the body, because proxies log addresses. */
export function sendChange(method, apiPath, pairs) {
  const valuesOf = wanted => pairs.filter(([name]) => name === wanted).map(([, value]) => value);
  return api[method](apiPath + changeQuery(pairs.filter(([name]) => !['set', 'secret', 'key'].includes(name))),
    { settings: valuesOf('set'), secrets: valuesOf('secret'), keys: valuesOf('key') });
}

/** A notice of the files that a change would delete, or false. A node of an earlier release does not tell. */
export const lossNotice = (base, pairs) => noticeOf(sendChange('post', `${base}/losses`, pairs), 'An update');

/**
 * The same for a command such as restart, as an element that no dialog waits for. Its `check(query)` asks the cloud, and shows
 * the answer to the last question.
 */
export function commandLosses(base, command) {
  const element = h('div', { role: 'status', hidden: true });
  let checks = 0;
  element.check = (query = {}) => {
    const number = ++checks;
    void noticeOf(api.post(`${base}/commands/${command}/losses`, {}, { query }), 'This').then(found => {
      if (number === checks) patch(element, found).hidden = !found;
    });
    return element;
  };
  return element;
}

async function noticeOf(request, subject) {
  const { losses, partial } = await request
    .catch(error => ({ losses: [], partial: !(error.status >= 400 && error.status < 500) }));
  if (losses.length === 0 && !partial) return false;
  return notice({ tone: 'warn', title: `${subject} deletes what programs wrote outside volumes` }, [
    ...losses.map(({ role, path, remedy }) => h('div', { class: 'wrap' }, `${role}: `, shownValue(path), ` (${remedy})`)),
    h('div', partial ? 'Not all files could be checked.' : 'The flags are those of lazuli deploy and lazuli set.'),
  ]);
}

/** A key as the API has it after the role's name. */
export const propertyOf = key => PROPERTIES.includes(key) || key.startsWith('settings.') ? key : `settings.${key}`;

/** The pairs that give a role's key a value, as `lazuli set` does. */
export function assignment(role, key, value) {
  switch (key) {
    case 'instances': return [['count', `${role}=${value.trim()}`]];
    case 'memory': return [['memory', `${role}=${value}`]];
    case 'routes': return value.split(',').map(route => ['route', `${role}=${route.trim()}`]);
    default:
      if (key.includes('=')) throw new Error('The name of a setting cannot contain "=".');
      return [['set', `${role}.${key.replace(/^settings\./, '')}=${value}`]];
  }
}

/** The pairs for lines of the form ROLE.KEY=VALUE. */
export const assignments = text => text.split('\n').filter(line => line.trim()).flatMap(line => {
  const found = /^\s*([^.=\s]+)\.([^=]+?)\s*=(.*)$/s.exec(line);
  if (!found) throw new Error(`"${line.trim()}" is not a setting. Write ROLE.KEY=VALUE, such as web.instances=2.`);
  return assignment(found[1], found[2], found[3].trim());
});

/** The pairs for lines of the form ROLE.KEY=SECRET. */
export const references = text => text.split('\n').filter(line => line.trim()).map(line => {
  const found = /^\s*([^.=\s]+\.[^=]+?)\s*=\s*(\S+)\s*$/.exec(line);
  if (!found) throw new Error('A reference to a secret is ROLE.KEY=SECRET, such as web.DB_PASSWORD=db-password.');
  return ['secret', `${found[1]}=${found[2]}`];
});

export const moreOptions = (summary, ...fields) =>
  h('details', { class: 'more-options' }, h('summary', summary), h('div', { class: 'stack' }, fields));

export const policyFields = () => moreOptions('Pace of the update',
  field({
    label: 'Pause', name: 'pauseAfter', hint: `Instances are replaced in up to ${UPDATE_DOMAINS} groups, the update domains.`,
    options: [{ value: '', label: 'Do not pause' }, ...Array.from({ length: UPDATE_DOMAINS },
      (_, i) => ({ value: i + 1, label: `After ${i + 1} of ${UPDATE_DOMAINS} update domains` }))],
  }),
  field({ label: 'Seconds that an instance must stay ready', name: 'minReadySeconds', inputmode: 'numeric', placeholder: '2' }),
  field({
    label: 'Seconds that an instance may take to become ready', name: 'healthTimeoutSeconds', inputmode: 'numeric',
    placeholder: 'The start-timeout of its role',
  }));

/** The pairs for the values of `policyFields`. */
export const policy = values =>
  ['pauseAfter', 'minReadySeconds', 'healthTimeoutSeconds'].map(name => [name, values[name].trim()]);

/** The value of a key. The node has masked it if it looks like a secret. */
export function shownValue(value) {
  if (value === null) return h('span', { class: 'muted' }, '–');
  return value === '' ? h('span', { class: 'muted' }, 'empty') : h('code', { class: 'wrap' }, h('bdi', value));
}

/** They stay until they are closed, because a toast goes before such a text is read. */
export function showWarnings({ warnings }) {
  if (!warnings) return;
  const element = dialog({
    title: 'Accepted, with warnings', body: notice({ tone: 'warn' }, sentences(warnings)),
    actions: button('OK', { onclick: () => element.close() }),
  });
}

export const sentences = lines => lines.map(line => h('div', { class: 'wrap' }, nodeMessage(line)));
