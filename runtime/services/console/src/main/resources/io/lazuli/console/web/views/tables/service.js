// The requests of the table service. Whatever names keys goes into the body of a batch: keys can be too long for an address.
import { ApiError, storage } from '../../api.js';
import { queryString } from '../../links.js';
import { fromJson, literal, toJson } from './values.js';

export const MAX_PAGE_ENTITIES = 1000;
export const MAX_TRANSACTION_CHANGES = 100;

const FULL_METADATA = 'application/json;odata=fullmetadata';
const HEADERS = { Accept: 'application/json;odata=nometadata', DataServiceVersion: '3.0' };
const ALREADY_THERE = 'TableAlreadyExists';

const string = text => literal({ type: 'String', text });
export const keyFilter = ({ partitionKey, rowKey }) => `PartitionKey eq ${string(partitionKey)} and RowKey eq ${string(rowKey)}`;

/** {names, next} */
export async function listTables(account, { prefix, marker, top, signal }) {
  // Names hold only letters and digits, which all come before the tilde.
  const $filter = prefix && `TableName ge ${string(prefix)} and TableName lt ${string(prefix + '~')}`;
  const query = { $filter, $top: top, NextTableName: marker };
  const response = await storage(account, 'table', 'Tables', { query, headers: HEADERS, signal });
  const names = (await response.json()).value.map(table => table.TableName);
  return { names, next: response.headers.get('x-ms-continuation-NextTableName') };
}

/** One table of an account. */
export class Table {
  constructor(account, name) {
    Object.assign(this, { account, name });
  }

  async create() {
    try {
      await storage(this.account, 'table', 'Tables', {
        method: 'POST', headers: { ...HEADERS, 'Content-Type': 'application/json' }, body: JSON.stringify({ TableName: this.name }),
      });
    } catch (error) {
      throw error.code === ALREADY_THERE ? new Error('A table has this name already. Letter case makes no difference.') : error;
    }
  }

  async delete() {
    await storage(this.account, 'table', `Tables(${string(this.name)})`, { method: 'DELETE', headers: HEADERS });
  }

  /** One answer of a query: {entities, next}. It may have no entities and still a `next`. */
  async query({ signal, ...options }) {
    const response = await storage(this.account, 'table', `${this.name}()`, {
      query: queryOf(options), headers: { ...HEADERS, Accept: FULL_METADATA }, signal,
    });
    return pageOf(await response.json(), name => response.headers.get(name));
  }

  /** All entities that a filter of keys finds. */
  async lookUp({ signal, ...options }) {
    const found = [];
    let marker;
    do {
      const answer = await this.#batch(httpPart('GET', `${this.name}()${queryString(queryOf({ ...options, marker }))}`), signal);
      const page = pageOf(answer.json, answer.header);
      found.push(...page.entities);
      marker = page.next;
    } while (marker);
    return found;
  }

  /**
   * Makes all changes or none. They have one PartitionKey. A change is {method, entity, etag}: POST inserts, DELETE deletes,
   * PUT replaces and MERGE merges. Without `etag` the last two also insert. The `index` of an error says which change failed.
   */
  async change(changes) {
    const parts = changes.map(({ method, entity, etag }) => {
      const keys = `(PartitionKey=${string(entity.partitionKey)},RowKey=${string(entity.rowKey)})`;
      const headers = ['Content-Type: application/json', 'Prefer: return-no-content', ...etag ? [`If-Match: ${etag}`] : []];
      const target = method === 'POST' ? this.name : this.name + encodeURIComponent(keys);
      return httpPart(method, target, headers, method === 'DELETE' ? '' : toJson(entity));
    });
    await this.#batch(`Content-Type: multipart/mixed; boundary=changeset\r\n\r\n${multipart('changeset', parts)}`);
  }

  /** The first answer inside: {json, header(name)}. A transaction that failed has only that one. */
  async #batch(part, signal) {
    const response = await storage(this.account, 'table', '$batch', {
      method: 'POST', headers: { ...HEADERS, 'Content-Type': 'multipart/mixed; boundary=batch' }, signal,
      body: multipart('batch', [part]),
    });
    const [, status, head, body] = /\r\nHTTP\/1\.1 (\d+)([^]*?)\r\n\r\n(\{[^\r]*)?/.exec(await response.text()) ?? [];
    if (!status) throw new ApiError(502, 'InvalidBatch', 'The answer of the table service cannot be read.');
    const json = body && JSON.parse(body);
    if (Number(status) < 300) return { json, header: name => new RegExp(`^${name}: (.*)$`, 'im').exec(head)?.[1] };
    const { code, message } = json['odata.error'];
    const [, index = 0, cause] = /^(?:(\d+):)?(.*)/.exec(message.value);
    throw Object.assign(new ApiError(Number(status), code, cause), { index: Number(index) });
  }
}

/** Fixed boundaries do: JSON and percent-encoded addresses have no line breaks. */
const multipart = (boundary, parts) => `${parts.map(part => `--${boundary}\r\n${part}\r\n`).join('')}--${boundary}--\r\n`;

const httpPart = (method, target, headers = [], body = '') => [
  'Content-Type: application/http', 'Content-Transfer-Encoding: binary', '',
  `${method} ${target} HTTP/1.1`, `Accept: ${FULL_METADATA}`, ...headers, '', body,
].join('\r\n');

function queryOf({ filter, keysOnly, top, marker = '' }) {
  const [NextPartitionKey, NextRowKey] = marker.split('~');
  return { $filter: filter, $select: keysOnly ? 'PartitionKey,RowKey' : null, $top: top, NextPartitionKey, NextRowKey };
}

function pageOf(json, header) {
  const partition = header('x-ms-continuation-NextPartitionKey');
  const next = partition ? `${partition}~${header('x-ms-continuation-NextRowKey') ?? ''}` : undefined;
  return { entities: json.value.map(fromJson), next };
}
