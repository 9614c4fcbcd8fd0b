// The calls on hubs, workflows and durable entities. Payloads stay text, so that no number is rounded.
import { chosenProject, DEFAULT_PROJECT, may } from '../../access.js';
import { api, apiUrl, path, request } from '../../api.js';
import { href } from '../../links.js';
import { accountNames } from '../storage/frame.js';

/** The account of a project. For a caller who does not see that, it is the first account that they see, if there is one. */
export const ownAccount = async (project = chosenProject() || DEFAULT_PROJECT) => may('reader', `project/${project}`)
  ? (await api.get('/own-account', { query: { project } })).name : (await accountNames())[0];

export const listHubs = (account, { marker, signal }) => api.get(path`/accounts/${account}/hubs`, { query: { marker }, signal });
export const hubNames = async (account, signal) => (await api.get(path`/accounts/${account}/hub-names`, { signal })).names;

export class Hub {
  constructor(account, name) {
    Object.assign(this, { account, name, base: path`/accounts/${account}/hubs/${name}` });
  }

  /** Of the hub's view, or of one of its workflows. */
  href = (id, query) => href(['workflows', this.account, this.name, ...id === undefined ? [] : [id]], query);
  entitiesHref = query => this.href(undefined, { tab: 'entities', ...query });
  entityHref = id => href(['workflows', this.account, this.name, 'entities', id]);

  describe = signal => api.get(this.base, { signal });
  /** Settings that are not given stay as they are. */
  create = settings => api.put(this.base, undefined, { query: settings });
  workers = signal => api.get(`${this.base}/workers`, { signal });
  resume = () => api.post(`${this.base}/resume`);
  delete = () => api.delete(this.base);

  list = (query, signal) => this.#search('workflows', query, signal);
  select = (query, signal) => this.#search('workflows/selection', query, signal);
  /** `action` is 'signal', 'terminate' or 'rewind', and `batch` has workflows that `select` gave. */
  actOn = (action, status, batch) => api.post(`${this.base}/workflows/${action}`, batch, { query: { status } });
  start = (query, input) => this.#postText('workflows', query, input);
  purgeFinished = query => api.delete(`${this.base}/workflows`, { query });

  show = (query, signal) => api.get(`${this.base}/workflow`, { query, signal });
  history = query => api.get(`${this.base}/workflow/history`, { query });
  children = (query, signal) => api.get(`${this.base}/workflow/children`, { query, signal });
  restart = (id, newId) => api.post(`${this.base}/workflow/restart`, {}, { query: { id, newId } });
  signal = (id, name, payload) => this.#postText('workflow/signal', { id, name }, payload);
  /** `verb` is 'cancel', 'terminate', 'suspend', 'resume' or 'rewind'. */
  order = (verb, id, reason) => api.post(`${this.base}/workflow/${verb}`, { reason }, { query: { id } });
  purge = id => api.delete(`${this.base}/workflow`, { query: { id } });

  listEntities = (query, signal) => api.get(`${this.base}/entities`, { query, signal });
  /** Gives null for one that does not exist. */
  showEntity = (id, signal) => api.get(`${this.base}/entity`, { query: { id }, signal })
    .catch(error => error.code === 'EntityNotFound' ? null : Promise.reject(error));
  signalEntity = (query, input) => this.#postText('entity/signal', query, input);
  deleteEntity = id => api.delete(`${this.base}/entity`, { query: { id } });

  async #search(rest, { tags = [], ...query }, signal) {
    const address = new URL(apiUrl(`${this.base}/${rest}`, query), location.href);
    const tagged = tags.map((tag, index) => `${index || address.search ? '&' : '?'}tag=${encodeURIComponent(tag)}`).join('');
    return (await request(address.pathname + address.search + tagged, { signal })).json();
  }

  async #postText(rest, query, body) {
    const options = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body };
    return (await request(apiUrl(`${this.base}/${rest}`, query), options)).json();
  }
}
