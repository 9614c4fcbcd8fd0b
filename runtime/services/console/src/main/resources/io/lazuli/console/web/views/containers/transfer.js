/** Sends one file as a block blob. All transfers of the tab share a few requests. */
import { ApiError, upload } from '../../api.js';
import { inParallel } from '../storage/parallel.js';
import { blobUrl, findBlob } from './blob-service.js';

/** A browser has six connections to a host. The others are left to the live stream and the views. */
export const PARALLEL_REQUESTS = 3;
const MIN_BLOCK_BYTES = 4 << 20;
const MAX_BLOCKS = 50_000;
const MAX_NAME_CHARS = 1024;
/** Of a larger file, nothing is sent before it is known that its name is free. */
const MAX_UNCHECKED_BYTES = 64 << 10;
const RETRY_PAUSES_MILLIS = [500, 2000, 5000, 10_000];
const PASSING_STATUSES = new Set([0, 408, 500, 502, 503, 504]);
const MAX_SILENCE_MILLIS = 90_000;

export class Transfer {
  /** Whether a blob of the same name may be replaced. If not, `run` fails with the code 'BlobAlreadyExists'. */
  replace = false;
  #storedBlocks = new Set();
  #storedBytes = 0;
  #bytesUnderWay = new Map();
  #id;

  constructor(blob, file) {
    Object.assign(this, { blob, file });
  }

  get sentBytes() {
    return [...this.#bytesUnderWay.values()].reduce((sum, bytes) => sum + bytes, this.#storedBytes);
  }

  /** Run again after a failure, it sends only the missing blocks. The blob changes in one step, at the end. */
  async run(signal) {
    const { blob, file } = this;
    if (blob.name.length > MAX_NAME_CHARS) throw new Error(`The name of a blob may have at most ${MAX_NAME_CHARS} characters.`);
    if (!this.replace && file.size > MAX_UNCHECKED_BYTES && await retrying(() => findBlob(blob, signal), signal)) {
      throw new ApiError(409, 'BlobAlreadyExists', 'The blob exists already.');
    }
    const headers = {
      'x-ms-blob-content-type': file.type || 'application/octet-stream', ...!this.replace && { 'If-None-Match': '*' },
      // Sync and WebDAV give the file this time.
      'x-ms-meta-mtime': new Date(file.lastModified).toISOString(),
    };
    if (file.size <= MIN_BLOCK_BYTES) await this.#send({}, file, { ...headers, 'x-ms-blob-type': 'BlockBlob' }, signal);
    else await this.#sendBlocks(headers, signal);
  }

  async #sendBlocks(headers, signal) {
    const blockBytes = Math.max(MIN_BLOCK_BYTES, Math.ceil(this.file.size / MAX_BLOCKS));
    // Ids are random, so that the blocks of two uploads to one name never mix.
    this.#id ??= [...crypto.getRandomValues(new Uint8Array(15))].map(byte => byte.toString(16).padStart(2, '0')).join('');
    const ids = Array.from({ length: Math.ceil(this.file.size / blockBytes) }, (_, i) =>
      btoa(this.#id + String(i).padStart(6, '0')));
    await inParallel([...ids.keys()].filter(index => !this.#storedBlocks.has(index)), PARALLEL_REQUESTS, async index => {
      const block = this.file.slice(index * blockBytes, (index + 1) * blockBytes);
      await this.#send({ comp: 'block', blockid: ids[index] }, block, {}, signal);
      this.#storedBlocks.add(index);
    });
    const list = new Blob(['<BlockList>', ...ids.map(id => `<Latest>${id}</Latest>`), '</BlockList>']);
    try {
      await put(blobUrl(this.blob, { comp: 'blocklist' }), list, headers, signal, () => {});
    } catch (error) {
      // Another write to the name discards the blocks that were sent.
      if (!PASSING_STATUSES.has(error.status)) {
        this.#storedBlocks.clear();
        this.#storedBytes = 0;
      }
      throw error;
    }
  }

  async #send(query, body, headers, signal) {
    try {
      await put(blobUrl(this.blob, query), body, headers, signal, bytes => this.#bytesUnderWay.set(body, bytes));
      this.#storedBytes += body.size;
    } finally {
      this.#bytesUnderWay.delete(body);
    }
  }
}

const put = (url, body, headers, signal, onProgress) => retrying(() => inTurn(async () => {
  const silence = new AbortController();
  let timer;
  const progressed = bytes => {
    clearTimeout(timer);
    timer = setTimeout(() => silence.abort(), MAX_SILENCE_MILLIS);
    onProgress(bytes);
  };
  progressed(0);
  try {
    await upload(url, body, { headers, signal: AbortSignal.any([signal, silence.signal]), onProgress: progressed });
  } catch (error) {
    if (silence.signal.aborted) throw new ApiError(0, 'Unreachable', 'The node does not answer.');
    // To a request, a file that cannot be read looks like a broken connection.
    if (error.status === 0) await body.slice(0, 1).arrayBuffer().catch(unreadable);
    throw error;
  } finally {
    clearTimeout(timer);
  }
}), signal);

function unreadable() {
  throw new Error('The file was changed or moved after it was chosen. Choose it again.');
}

async function retrying(attempt, signal) {
  for (const pauseMillis of RETRY_PAUSES_MILLIS) {
    try {
      return await attempt();
    } catch (error) {
      if (!PASSING_STATUSES.has(error.status)) throw error;
    }
    await pause(pauseMillis, signal);
  }
  return attempt();
}

/** Ends early when the signal aborts. */
const pause = (millis, signal) => new Promise(done => {
  setTimeout(done, signal.aborted ? 0 : millis);
  signal.addEventListener('abort', done, { once: true });
});

let freeRequests = PARALLEL_REQUESTS;
const waiting = [];

async function inTurn(send) {
  if (freeRequests > 0) freeRequests--;
  else await new Promise(turn => waiting.push(turn));
  try {
    return await send();
  } finally {
    if (waiting.length > 0) waiting.shift()();
    else freeRequests++;
  }
}
