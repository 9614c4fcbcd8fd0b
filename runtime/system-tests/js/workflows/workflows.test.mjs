// Microsoft's Durable Task SDK for JavaScript, unchanged, against the cloud at $WORKFLOW_ENDPOINT, which is in development mode.
// Each test has a hub of its own. With an https:// endpoint, $WORKFLOW_CA names the file of the cloud's CA.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import sdk from '@microsoft/durabletask-js';
import { hub } from './hub.mjs';

const { OrchestrationStatus: Status } = sdk;

test('eight activities run at the same time', async t => {
  const own = hub(t);
  let running = 0;
  let release;
  const allRun = new Promise(resolve => { release = resolve; });
  await own.serve({
    async *wide(flow) { return yield sdk.whenAll([...Array(8).keys()].map(n => flow.callActivity('meet', n))); },
  }, {
    async meet(context, n) {
      if (++running === 8) release();
      await allRun;
      return n * n;
    },
  });
  assert.deepEqual(await own.result(own.client.scheduleNewOrchestration('wide')), [0, 1, 4, 9, 16, 25, 36, 49]);
});

test('a history has its events in order, with tags and a custom status', async t => {
  const own = hub(t);
  await own.serve({
    async *greet(flow, name) {
      flow.setCustomStatus({ step: 1 });
      const text = yield flow.callActivity('hello', name);
      yield flow.createTimer(0.01);
      return text;
    },
  }, { hello: (context, name) => `Grüß dich, ${name} 🌍` });
  const id = await own.client.scheduleNewOrchestration('greet', 'Zoë', { tags: { team: 'blue' } });
  assert.equal(await own.result(id), 'Grüß dich, Zoë 🌍');
  const state = await own.client.getOrchestrationState(id);
  assert.deepEqual([state.tags, state.serializedCustomStatus], [{ team: 'blue' }, '{"step":1}']);
  assert.deepEqual((await own.client.getOrchestrationHistory(id)).map(event => event.type), [
    'OrchestratorStarted', 'ExecutionStarted', 'TaskScheduled', 'OrchestratorStarted', 'TaskCompleted', 'TimerCreated',
    'OrchestratorStarted', 'TimerFired', 'ExecutionCompleted']);
  assert.deepEqual(await own.client.getOrchestrationHistory('unknown'), []);
});

test('activities and children are retried by their policies', async t => {
  const own = hub(t);
  const retry = new sdk.RetryPolicy({ maxNumberOfAttempts: 2, firstRetryIntervalInMilliseconds: 1 });
  let attempts = 0;
  await own.serve({
    async *parent(flow) { return yield flow.callSubOrchestrator('child', null, { retry }); },
    async *child(flow) { return yield flow.callActivity('flaky', null, { retry }); },
  }, {
    flaky() {
      if (++attempts < 4) throw new Error('not yet');
      return attempts;
    },
  });
  assert.equal(await own.result(own.client.scheduleNewOrchestration('parent')), 4);
});

test('a loop that continues after each of a thousand events sees each once', async t => {
  const own = hub(t);
  await own.serve({
    async *loop(flow, expected) {
      const number = yield flow.waitForExternalEvent('number');
      if (number !== expected || number === 999) return [expected, number];
      flow.continueAsNew(expected + 1, true);
    },
  });
  const id = await own.client.scheduleNewOrchestration('loop', 0);
  for (let number = 0; number < 1000; number++) await own.client.raiseOrchestrationEvent(id, 'number', number);
  assert.deepEqual(await own.result(id), [999, 999]);
});

test('an event that a workflow sends arrives once', async t => {
  const own = hub(t);
  await own.serve({
    async *sender(flow) {
      flow.sendEvent('receiver', 'letter', 'a');
      yield flow.createTimer(0.01);
      yield flow.createTimer(0.01);
      flow.sendEvent('receiver', 'letter', 'b');
    },
    async *receiver(flow) { return (yield flow.waitForExternalEvent('letter')) + (yield flow.waitForExternalEvent('letter')); },
  });
  await own.client.scheduleNewOrchestration('receiver', null, 'receiver');
  await own.result(own.client.scheduleNewOrchestration('sender'));
  assert.equal(await own.result('receiver'), 'ab');
});

test('suspend, resume, restart, and a recursive terminate and purge', async t => {
  const own = hub(t);
  let childRuns;
  const childRan = new Promise(resolve => { childRuns = resolve; });
  await own.serve({
    async *parent(flow) { yield flow.callSubOrchestrator('child', null, { instanceId: 'child' }); },
    async *child(flow) {
      yield flow.callActivity('tell');
      yield flow.waitForExternalEvent('never');
    },
  }, { tell: () => childRuns() });
  const id = await own.client.scheduleNewOrchestration('parent');
  await childRan;
  await own.client.suspendOrchestration(id);
  assert.equal((await own.client.getOrchestrationState(id)).runtimeStatus, Status.SUSPENDED);
  await own.client.resumeOrchestration(id);
  await assert.rejects(own.client.restartOrchestration(id));
  await assert.rejects(own.client.restartOrchestration('unknown'));
  await assert.rejects(own.client.rewindInstance(id, 'no'));

  await own.client.terminateOrchestration(id, sdk.terminateOptions({ output: 'stop', recursive: true }));

  assert.equal((await own.finished('child')).runtimeStatus, Status.TERMINATED);
  assert.equal((await own.finished(id)).serializedOutput, '"stop"');
  assert.equal((await own.client.purgeOrchestration(id, { recursive: true })).deletedInstanceCount, 2);
  assert.equal(await own.client.getOrchestrationState('child'), undefined);
});

test('queries, lists of ids and a purge by a filter', async t => {
  const own = hub(t);
  await own.serve({ async *quick() { return 1; } }, {}, { workItemFilters: 'auto' });
  const ids = [...Array(7).keys()].map(n => `quick-${n}`);
  for (const id of ids) await own.result(own.client.scheduleNewOrchestration('quick', null, id));
  await own.client.scheduleNewOrchestration('unserved', null, 'waits');
  const found = async query => {
    const all = [];
    for await (const state of own.client.getAllInstances({ pageSize: 3, ...query })) all.push(state.instanceId);
    return all;
  };
  assert.deepEqual(await found({ instanceIdPrefix: 'quick' }), ids);
  assert.deepEqual(await found({ statuses: [Status.PENDING] }), ['waits']);
  const first = await own.client.listInstanceIds({ pageSize: 5 });
  const second = await own.client.listInstanceIds({ pageSize: 5, lastInstanceKey: first.continuationToken });
  assert.deepEqual([...first.values, ...second.values], ids);

  const criteria = new sdk.PurgeInstanceCriteria();
  criteria.setCreatedTimeFrom(new Date(0));
  assert.equal((await own.client.purgeOrchestration(criteria)).deletedInstanceCount, 7);
  assert.deepEqual(await found({}), ['waits']);
});

for (const [how, more] of [['its filters', { workItemFilters: 'auto' }], ['what it rejects', {}]]) {
  test(`each version finds its worker by ${how}`, async t => {
    const own = hub(t);
    for (const version of ['1.0', '2.0']) {
      await own.serve({ async *flow(flow) { return `${flow.version} at ${version}`; } }, {}, {
        versioning: { version, matchStrategy: sdk.VersionMatchStrategy.Strict, failureStrategy: sdk.VersionFailureStrategy.Reject },
        ...more,
      });
    }
    const results = ['1.0', '2.0', '2.0'].map(version => own.result(own.client.scheduleNewOrchestration('flow', null, { version })));
    assert.deepEqual(await Promise.all(results), ['1.0 at 1.0', '2.0 at 2.0', '2.0 at 2.0']);
  });
}

test('a scheduled start is not early', async t => {
  const own = hub(t);
  await own.serve({ async *now(flow) { return flow.currentUtcDateTime.getTime(); } });
  const startAt = new Date(Date.now() + 500);
  assert.ok(await own.result(own.client.scheduleNewOrchestration('now', null, { startAt })) >= startAt.getTime());
});

test('a rewind runs only the failed steps again, also those of children and after retries', async t => {
  const own = hub(t);
  const runs = [];
  let mended = false;
  const retry = new sdk.RetryPolicy({ maxNumberOfAttempts: 2, firstRetryIntervalInMilliseconds: 10 });
  await own.serve({
    async *order(flow) {
      yield flow.callActivity('step', 'charge');
      flow.sendEvent('nobody', 'placed');
      return yield sdk.whenAll([flow.callActivity('step', 'pack', { retry }), flow.callSubOrchestrator('parcel')]);
    },
    async *parcel(flow) {
      yield flow.callActivity('step', 'label');
      return yield flow.callActivity('step', 'ship');
    },
  }, {
    step(context, name) {
      runs.push(name);
      if (!mended && ['pack', 'ship'].includes(name)) throw new Error(`cannot ${name}`);
      return name;
    },
  });
  const id = await own.client.scheduleNewOrchestration('order');
  assert.equal((await own.finished(id)).runtimeStatus, Status.FAILED);
  mended = true;
  runs.length = 0;
  await own.client.rewindInstance(id, 'mended');
  assert.deepEqual(await own.result(id), ['pack', 'ship']);
  assert.deepEqual(runs.sort(), ['pack', 'ship']);
});

test('a refunded order does not ship after a rewind, and a bug behind a caught failure is passed', async t => {
  const own = hub(t);
  const runs = [];
  let mended = false;
  await own.serve({
    async *order(flow) {
      try {
        return yield flow.callActivity('step', 'ship');
      } catch {
        yield flow.callActivity('step', 'refund');
        if (!mended) throw new Error('a bug');
        return 'refunded';
      }
    },
  }, {
    step(context, name) {
      runs.push(name);
      if (!mended && name === 'ship') throw new Error('no stock');
    },
  });
  const id = await own.client.scheduleNewOrchestration('order');
  await own.finished(id);
  mended = true;
  await own.client.rewindInstance(id, 'mended');
  assert.equal(await own.result(id), 'refunded');
  assert.deepEqual(runs, ['ship', 'refund']);
});

test('a history may exceed 4 MiB', async t => {
  const own = hub(t);
  await own.serve({
    async *large(flow) {
      let chars = 0;
      for (let step = 0; step < 6; step++) chars += (yield flow.callActivity('fill')).length;
      return chars;
    },
  }, { fill: () => 'x'.repeat(1e6) });
  assert.equal(await own.result(own.client.scheduleNewOrchestration('large')), 6e6);
});
