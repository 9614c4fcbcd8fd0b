/**
 * Calls of the admin API. Paths are relative to /api/v1. Every call takes `{ query, headers, signal }` and fails with an
 * ApiError, or with an AbortError after its signal. A 401 shows the sign-in page, which returns to the same view.
 */
import { queryString } from './links.js';
import { hasSecret, keepSecretOf, secretHeader } from './session.js';

const BASE = '/api/v1';

/** `status` is 0 if the node gave no answer. `code` is the API's or Azure's, such as 'ContainerNotFound'. */
export class ApiError extends Error {
  constructor(status, code, message) {
    super(message);
    Object.assign(this, { name: 'ApiError', status, code });
  }
}

/** path`/deployments/${name}/logs` encodes each value as one segment. */
export const path = (parts, ...values) => String.raw({ raw: parts }, ...values.map(encodeURIComponent));

/** Names are unique in the cloud, so a link to a deployment, account or database works whichever project is chosen. */
const NOT_NARROWED = /^\/((deployments|accounts|databases|storage|projects|session)\/|(session|whoami|ready|status)$)/;

let project = '';

/** From now on lists are those of this project, or of all for ''. `query: { project: null }` exempts a call. */
export function narrowTo(name) {
  project = name;
}

export const apiUrl = (apiPath, query) =>
  BASE + apiPath + queryString(NOT_NARROWED.test(apiPath) ? query : { project, ...query });

/** JSON in and out. */
export const api = {
  get: (apiPath, options) => json('GET', apiPath, undefined, options),
  post: (apiPath, body, options) => json('POST', apiPath, body, options),
  put: (apiPath, body, options) => json('PUT', apiPath, body, options),
  delete: (apiPath, options) => json('DELETE', apiPath, undefined, options),
};

async function json(method, apiPath, body, { query, headers, signal } = {}) {
  const type = body === undefined ? {} : { 'Content-Type': 'application/json' };
  const response = await request(apiUrl(apiPath, query), {
    method, signal, headers: { ...type, ...headers }, body: body === undefined ? undefined : JSON.stringify(body),
  });
  const text = await response.text();
  return text ? JSON.parse(text) : null;
}

/** `fetch` with the errors of this module. Gives the Response of a 2xx. */
export async function request(url, options = {}) {
  let response;
  try {
    response = await fetch(url, { cache: 'no-store', ...options, headers: { ...options.headers, ...secretHeader() } });
  } catch (error) {
    throw options.signal?.aborted ? error : unreachable();
  }
  keepSecretOf(response);
  if (response.ok) return response;
  throw failure(url, response.status, response.headers.get('x-ms-error-code'), await response.text().catch(() => ''));
}

/** An address for what the browser loads by itself, without the header of the session. It works for a minute. */
export async function ticketed(url) {
  if (!hasSecret()) return url;
  const address = new URL(url, location.href);
  // Without a session the plain address either works, or is refused with the reason.
  const { ticket } = await api.post('/session/ticket', { path: address.pathname }).catch(() => ({}));
  return ticket ? `${url}${address.search ? '&' : '?'}lazuli-ticket=${ticket}` : url;
}

/** The proxy's address for a storage resource. `rest` is not encoded: 'photos/2024/a b.png', 'Tables', or '' for the account. */
export function storageUrl(account, service, rest = '', query = {}) {
  const segments = rest.split('/');
  const encoded = segments.map(encodeURIComponent).join('/');
  const base = path`/storage/${account}/${service}/`;
  // Browsers would resolve these segments.
  return segments.some(segment => segment === '.' || segment === '..')
    ? apiUrl(base, { ...query, 'lazuli-path': encoded }) : apiUrl(base + encoded, query);
}

/** An Azure Storage request, which the node signs. `service` is 'blob', 'queue' or 'table'. Gives the Response of a 2xx. */
export const storage = (account, service, rest, { query, ...options } = {}) =>
  request(storageUrl(account, service, rest, query), options);

/** The same, with the answer as an XML document. */
export const storageXml = async (...call) => parseXml(await (await storage(...call)).text());

export function parseXml(text) {
  const xml = new DOMParser().parseFromString(text, 'application/xml');
  if (xml.querySelector('parsererror')) {
    throw new ApiError(502, 'InvalidXml', 'The answer of the storage service cannot be read.');
  }
  return xml;
}

/** The text of the first element that a selector finds, or '': xmlText(blob, 'Properties > Content-Length'). */
export const xmlText = (parent, selector) => parent.querySelector(selector)?.textContent ?? '';

export const escapeXml = text => text.replace(/[<>&"'\r]/g, character => `&#${character.charCodeAt(0)};`);

/**
 * Sends a Blob to an `apiUrl` or `storageUrl` and calls `onProgress(sentBytes, totalBytes)`. Gives `{ status, text,
 * header(name) }`.
 */
export function upload(url, body, { method = 'PUT', headers = {}, signal, onProgress } = {}) {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const call = new XMLHttpRequest();
    const abort = () => call.abort();
    const header = name => call.getResponseHeader(name);
    call.open(method, url);
    Object.entries({ ...headers, ...secretHeader() }).forEach(([name, value]) => call.setRequestHeader(name, value));
    call.upload.onprogress = event => onProgress?.(event.loaded, event.total);
    call.onload = () => call.status < 300 ? resolve({ status: call.status, text: call.responseText, header })
      : reject(failure(url, call.status, header('x-ms-error-code'), call.responseText));
    call.onerror = () => reject(unreachable());
    call.onabort = () => reject(new DOMException('The upload was cancelled.', 'AbortError'));
    call.onloadend = () => signal?.removeEventListener('abort', abort);
    signal?.addEventListener('abort', abort);
    call.send(body);
  });
}

const unreachable = () => new ApiError(0, 'Unreachable', 'The node does not answer.');

function failure(url, status, azureCode, text) {
  if (status === 401 && !url.startsWith(apiUrl('/session'))) dispatchEvent(new Event('lazuli:signed-out'));
  const { code = azureCode ?? '', message } = errorBody(text);
  // Azure adds lines with the request's id and time.
  const cause = (message?.value ?? message)?.replace(/\s*RequestId:.*$/s, '');
  return Object.assign(new ApiError(status, code, cause || `The node answered ${status} ${code}`.trim()),
    { ofStorage: Boolean(azureCode) });
}

function errorBody(text) {
  try {
    if (text.trimStart().startsWith('<')) {
      const xml = parseXml(text);
      return { code: xmlText(xml, 'Code'), message: xmlText(xml, 'Message') };
    }
    const body = JSON.parse(text);
    return body.error ?? body['odata.error'] ?? {};
  } catch {
    return {};
  }
}
