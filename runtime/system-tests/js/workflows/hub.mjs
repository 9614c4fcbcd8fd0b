import assert from 'node:assert/strict';
import { setTimeout as delay } from 'node:timers/promises';
import sdk from '@microsoft/durabletask-js';
import { connectionTo } from './connection.mjs';

export const TIMEOUT_SECONDS = 120;
const POLL_MILLIS = 50;
let hubs = 0;

export const range = count => [...Array(count).keys()];

export async function collect(iterable) {
  const all = [];
  for await (const one of iterable) all.push(one);
  return all;
}

// Polls until the result is truthy, and returns it.
export async function until(what, poll) {
  for (const deadline = performance.now() + TIMEOUT_SECONDS * 1000; performance.now() < deadline; await delay(POLL_MILLIS)) {
    const result = await poll();
    if (result) return result;
  }
  assert.fail(`waited too long until ${what}`);
}

// A new hub of a cloud in development mode. Its client and workers stop with the test.
export function hub(t) {
  const options = connectionTo(`js${process.pid}n${++hubs}`);
  const client = new sdk.TaskHubGrpcClient(options);
  const parts = [client];
  t.after(() => Promise.all(parts.map(part => part.stop())));
  return {
    client,
    async serve(workflows, activities = {}, { entities = {}, ...more } = {}) {
      const worker = new sdk.TaskHubGrpcWorker({ ...options, shutdownTimeoutMs: 100, ...more });
      Object.entries(workflows).forEach(([key, code]) => worker.addNamedOrchestrator(key, code));
      Object.entries(activities).forEach(([key, code]) => worker.addNamedActivity(key, code));
      Object.entries(entities).forEach(([key, Entity]) => worker.addNamedEntity(key, () => new Entity()));
      parts.push(worker);
      await worker.start();
    },
    finished: id => client.waitForOrchestrationCompletion(id, true, TIMEOUT_SECONDS),
    async result(id) {
      const state = await this.finished(await id);
      assert.equal(state.runtimeStatus, sdk.OrchestrationStatus.COMPLETED, state.failureDetails?.message);
      return JSON.parse(state.serializedOutput ?? 'null');
    },
  };
}
