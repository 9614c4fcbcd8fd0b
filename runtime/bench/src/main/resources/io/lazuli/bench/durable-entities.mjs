// The two programs of DurableEntityLoad: `worker ADDRESS` and `client ADDRESS CALLERS STEPS`.
// The client reads lines of "KIND ENTITIES MILLIS". It answers each with the steps or operations, and the milliseconds they took.
import assert from 'node:assert/strict';
import { createInterface } from 'node:readline';
import sdk from '@microsoft/durabletask-js';

const TIMEOUT_SECONDS = 120;
const [program, hostAddress, ...numbers] = process.argv.slice(2);
const [callers, stepsPerWorkflow] = numbers.map(Number);
const options = { hostAddress, logger: { error: console.error, warn: console.error, info() {}, debug() {} } };
const counter = key => new sdk.EntityInstanceId('counter', String(key));

class Counter extends sdk.TaskEntity {
  initializeState() { return 0; }
  add(amount) { return this.state += amount; }
}

const inSequence = task => async function* (flow, keys) {
  for (const key of keys) yield task(flow, key);
  return keys.length;
};

async function work() {
  const worker = new sdk.TaskHubGrpcWorker(options);
  worker.addNamedEntity('counter', () => new Counter());
  worker.addNamedActivity('add', (step, amount) => amount + 1);
  worker.addNamedOrchestrator('steps', inSequence(flow => flow.callActivity('add', 1)));
  worker.addNamedOrchestrator('calls', inSequence((flow, key) => flow.entities.callEntity(counter(key), 'add', 1)));
  await worker.start();
}

class Load {
  client = new sdk.TaskHubGrpcClient(options);
  sentByKey = {};

  // The time ends when all that was sent has been applied.
  async measure(kind, entities, millis) {
    const beganMillis = performance.now();
    let count = 0;
    const nextKey = () => {
      const key = count++ % entities;
      if (kind !== 'steps') this.sentByKey[key] = (this.sentByKey[key] ?? 0) + 1;
      return key;
    };
    await Promise.all(Array.from({ length: callers }, async () => {
      do {
        if (kind === 'signals') await this.client.signalEntity(counter(nextKey()), 'add', 1);
        else await this.runWorkflow(kind, Array.from({ length: stepsPerWorkflow }, nextKey));
      } while (performance.now() - beganMillis < millis);
    }));
    if (kind === 'signals') await this.awaitApplied(Math.min(entities, count));
    const tookMillis = performance.now() - beganMillis;
    assert.deepEqual(await this.counts(), this.sentByKey);
    return `${count} ${tookMillis}`;
  }

  async runWorkflow(name, keys) {
    const id = await this.client.scheduleNewOrchestration(name, keys);
    const state = await this.client.waitForOrchestrationCompletion(id, true, TIMEOUT_SECONDS);
    assert.equal(state.serializedOutput, String(keys.length), state.failureDetails?.message);
  }

  // It polls only the last entity that is behind, since queries of all would slow the others down.
  async awaitApplied(entities) {
    const deadlineMillis = performance.now() + TIMEOUT_SECONDS * 1000;
    for (let key = 0; key !== undefined; key = entities > 1 ? await this.lastKeyBehind() : undefined) {
      while (((await this.client.getEntity(counter(key)))?.state ?? 0) < this.sentByKey[key]) {
        assert.ok(performance.now() < deadlineMillis, `signals to the counter ${key} were not applied`);
      }
    }
  }

  async lastKeyBehind() {
    const counts = await this.counts();
    return Object.keys(this.sentByKey).findLast(key => (counts[key] ?? 0) < this.sentByKey[key]);
  }

  async counts() {
    const counts = {};
    for await (const entity of this.client.getEntities({ pageSize: 1000 })) counts[entity.id.key] = entity.state;
    return counts;
  }
}

async function answerLines() {
  const load = new Load();
  for await (const line of createInterface({ input: process.stdin })) {
    const [kind, entities, millis] = line.split(' ');
    console.log(await load.measure(kind, Number(entities), Number(millis)));
  }
}

process.stdin.on('end', () => process.exit()).resume();
await (program === 'worker' ? work() : answerLines());
