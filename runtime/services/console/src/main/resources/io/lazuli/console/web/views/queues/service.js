// The requests for queues. Only the admin API lists lengths and tells errors; only the storage protocol delays and clears.
import { api, escapeXml, path, storage } from '../../api.js';

export const POISON_SUFFIX = '-poison';
/** The most that one peek or one putting back takes. */
export const MAX_MESSAGES = 32;
export const isQueueName = name => /^(?=.{3,63}$)[a-z\d]+(-[a-z\d]+)*$/.test(name);

/** {queues: [{name, approximateMessageCount}], next}. A marker is a name, so the list can begin at the prefix. */
export async function listQueues(account, { prefix = '', marker, maxResults, signal }) {
  const page = await api.get(path`/accounts/${account}/queues`, { query: { marker: marker ?? prefix, maxResults }, signal });
  return {
    queues: page.queues.filter(queue => queue.name.startsWith(prefix)),
    next: page.nextMarker?.startsWith(prefix) ? page.nextMarker : undefined,
  };
}

/** One queue of an account. */
export class Queue {
  #path;

  constructor(account, name) {
    Object.assign(this, { account, name });
    this.#path = path`/accounts/${account}/queues/${name}`;
  }

  /** Where a queue role moves what it gives up. */
  get poison() {
    return new Queue(this.account, this.name + POISON_SUFFIX);
  }

  /** The queue whose poison queue this would be, or undefined. */
  get origin() {
    return this.name.endsWith(POISON_SUFFIX) ? new Queue(this.account, this.name.slice(0, -POISON_SUFFIX.length)) : undefined;
  }

  /** Gives whether the queue is new. */
  async create() {
    return (await storage(this.account, 'queue', this.name, { method: 'PUT' })).status === 201;
  }

  async delete() {
    await api.delete(this.#path);
  }

  /** With hidden messages. Undefined if there is no such queue. */
  async length(signal) {
    if (!isQueueName(this.name)) return undefined;
    const { queues } = await listQueues(this.account, { prefix: this.name, maxResults: 1, signal });
    return queues.find(queue => queue.name === this.name)?.approximateMessageCount;
  }

  async peek(signal) {
    return (await api.get(`${this.#path}/peek`, { query: { count: MAX_MESSAGES }, signal })).messages;
  }

  /** `liveSeconds` is -1 for ever. */
  async put(text, { delaySeconds, liveSeconds }) {
    await storage(this.account, 'queue', `${this.name}/messages`, {
      method: 'POST', query: { visibilitytimeout: delaySeconds, messagettl: liveSeconds },
      headers: { 'Content-Type': 'application/xml' },
      body: `<QueueMessage><MessageText>${escapeXml(text)}</MessageText></QueueMessage>`,
    });
  }

  async clear() {
    await storage(this.account, 'queue', `${this.name}/messages`, { method: 'DELETE' });
  }

  /** Puts back the oldest poison messages. Gives how many. */
  async requeue(count) {
    return (await api.post(`${this.#path}/requeue`, {}, { query: { count: Math.min(count, MAX_MESSAGES) } })).requeued;
  }
}
