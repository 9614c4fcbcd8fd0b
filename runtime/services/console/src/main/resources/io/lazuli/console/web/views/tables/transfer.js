// Moves entities between a table and CSV files. A request that fails for a passing cause is made again.
import { readEntities } from './csv/read.js';
import { CsvWriter } from './csv/write.js';
import { MAX_PAGE_ENTITIES, MAX_TRANSACTION_CHANGES, keyFilter } from './service.js';
import { fromKey, keyOf, toJson } from './values.js';

const RETRY_DELAYS_MILLIS = [500, 2000, 5000, 10_000];
const MAX_PARALLEL_TRANSACTIONS = 4;
/** The service takes 4 MiB. A character has up to 3 bytes, and up to 9 in an address. */
const MAX_TRANSACTION_BYTES = 3 << 20;
const CHANGE_OVERHEAD_BYTES = 400;
/** The service takes 512 comparisons and 64 KiB in a line. */
const MAX_LOOKUP_KEYS = 200;
const MAX_LOOKUP_CHARS = 40_000;
const MAX_EXAMPLES = 5;

const isPassing = error => error.status === 0 || error.status === 429 || error.status >= 500;

async function retrying(signal, request) {
  for (const delayMillis of RETRY_DELAYS_MILLIS) {
    try {
      return await request();
    } catch (error) {
      if (!isPassing(error) || signal.aborted) throw error;
    }
    await new Promise(done => setTimeout(done, delayMillis));
    signal.throwIfAborted();
  }
  return request();
}

/** Yields lists of the items, each as long as both limits allow. */
function* groups(items, maxItems, maxWeight, weightOf) {
  let group = [];
  let weight = 0;
  for (const item of items) {
    const own = weightOf(item);
    if (group.length === maxItems || (group.length > 0 && weight + own > maxWeight)) {
      yield group;
      [group, weight] = [[], 0];
    }
    group.push(item);
    weight += own;
  }
  if (group.length > 0) yield group;
}

/** Calls `onFile(blob, isLast)` for each file and `onProgress(entities)` for each answer. Gives the number of entities. */
export async function exportEntities(table, { filter, signal, onFile, onProgress }) {
  let writer = new CsvWriter();
  let exported = 0;
  let marker;
  do {
    const page = await retrying(signal, () => table.query({ filter, top: MAX_PAGE_ENTITIES, marker, signal }));
    for (const entity of page.entities) {
      if (writer.full) {
        onFile(writer.toBlob(), false);
        writer = new CsvWriter();
      }
      writer.add(entity);
    }
    exported += page.entities.length;
    onProgress(exported);
    marker = page.next;
  } while (marker);
  onFile(writer.toBlob(), true);
  return exported;
}

/**
 * Which of `keys` (a Map by `keyOf`) the table has: {count, examples}. It reads the table's keys from the start for as many
 * requests as asking for each key would take, and asks only if the table is longer than that.
 */
export async function findExisting(table, keys, { signal, onProgress }) {
  let found = { count: 0, examples: [] };
  const take = entities => entities.filter(entity => keys.has(keyOf(entity))).forEach(entity => {
    if (found.count++ < MAX_EXAMPLES) found.examples.push(entity);
  });
  const requests = Math.floor(keys.size / MAX_LOOKUP_KEYS);
  let marker;
  for (let done = 0; done < requests; done++) {
    const page = await retrying(signal, () => table.query({ keysOnly: true, top: MAX_PAGE_ENTITIES, marker, signal }));
    take(page.entities);
    if (!page.next) return found;
    marker = page.next;
    onProgress(done / requests / 2);
  }
  found = { count: 0, examples: [] };
  let asked = 0;
  const filterOf = key => keyFilter(fromKey(key));
  for (const group of groups(keys.keys(), MAX_LOOKUP_KEYS, MAX_LOOKUP_CHARS, key => encodeURIComponent(filterOf(key)).length)) {
    take(await retrying(signal, () => table.lookUp({ filter: group.map(filterOf).join(' or '), keysOnly: true, signal })));
    asked += group.length;
    onProgress(0.5 + asked / keys.size / 2);
  }
  return found;
}

/**
 * Writes the entities of a file with `method` (PUT or MERGE), and leaves out the rows that the survey found wrong. Calls
 * `onWritten(entities)` for each transaction. After a failure or the signal it waits for those under way, so the sum is exact.
 */
export async function importEntities(table, file, layout, { keys, method, signal, onWritten }) {
  for await (const rows of readEntities(file, layout, { signal })) {
    const wanted = rows.filter(({ line, entity }) => entity && (keys.get(keyOf(entity)) ?? line) === line);
    const waiting = transactionsOf(wanted);
    let failure;
    const work = async () => {
      while (waiting.length > 0 && !failure && !signal.aborted) {
        const transaction = waiting.shift();
        try {
          await retrying(signal, () => table.change(transaction.map(({ entity }) => ({ method, entity }))));
          onWritten(transaction.length);
        } catch (error) {
          failure ??= error.index === undefined ? error : new Error(`Line ${transaction[error.index].line}: ${error.message}`);
        }
      }
    };
    await Promise.all(Array.from({ length: MAX_PARALLEL_TRANSACTIONS }, work));
    if (failure) throw failure;
    signal.throwIfAborted();
  }
}

/** A transaction has one PartitionKey, and each RowKey once: of rows with the same keys the last stays. */
function transactionsOf(rows) {
  const partitions = new Map();
  for (const row of rows) {
    const { partitionKey, rowKey } = row.entity;
    partitions.set(partitionKey, (partitions.get(partitionKey) ?? new Map()).set(rowKey, row));
  }
  const bytesOf = ({ entity }) => CHANGE_OVERHEAD_BYTES + 9 * keyOf(entity).length + 3 * toJson(entity).length;
  return [...partitions.values()]
    .flatMap(partition => [...groups(partition.values(), MAX_TRANSACTION_CHANGES, MAX_TRANSACTION_BYTES, bytesOf)]);
}
