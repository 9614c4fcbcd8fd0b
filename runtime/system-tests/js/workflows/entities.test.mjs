// The durable entities of Microsoft's Durable Task SDK for JavaScript. It runs as workflows.test.mjs does.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, test } from 'node:test';
import { promisify } from 'node:util';
import sdk from '@microsoft/durabletask-js';
import { TIMEOUT_SECONDS, collect, hub, range, until } from './hub.mjs';

const { OrchestrationStatus: Status } = sdk;
const MIB = 1 << 20;
const list = key => new sdk.EntityInstanceId('List', key);

class List extends sdk.TaskEntity {
  initializeState() { return []; }
  get() { return this.state; }
  add(item) { return this.state.push(item); }
  stamp(dueMillis) { this.add(Date.now() >= dueMillis ? 'due' : 'early'); }
  remind(dueMillis) { this.context.signalEntity(this.context.id, 'stamp', dueMillis, { signalTime: new Date(dueMillis) }); }
  forward([key, item]) { this.context.signalEntity(list(key), 'add', item); }
  start([name, input, instanceId]) { return this.context.scheduleNewOrchestration(name, input, { instanceId }); }

  fail() {
    this.add('of a failure');
    this.forward([this.context.id.key, 'sent by a failure']);
    throw new RangeError('out of stock');
  }

  overflow() {
    this.add('x'.repeat(MIB));
    this.forward([this.context.id.key, 'sent by an overflow']);
  }
}

const WORKFLOWS = {
  async *call(flow, [key, operation, input]) {
    try {
      return yield flow.entities.callEntity(list(key), operation, input);
    } catch (error) {
      return error.failureDetails;
    }
  },
  async *addLocked(flow, keys) {
    const lock = yield flow.entities.lockEntities(...keys.map(list));
    yield sdk.whenAll(keys.map(key => flow.entities.callEntity(list(key), 'add', flow.instanceId)));
    lock.release();
  },
  async *hold(flow, keys) {
    if (keys.length > 0) {
      const lock = yield flow.entities.lockEntities(...keys.map(list));
      yield flow.entities.callEntity(list(keys[0]), 'add', 'held');
      const end = yield flow.waitForExternalEvent('end');
      yield flow.entities.callEntity(list(keys[0]), 'add', 'still held');
      if (end === 'return') return;
      if (end === 'throw') throw new Error('a bug');
      if (end === 'continue-as-new') return flow.continueAsNew([], false);
      lock.release();
    }
    yield flow.waitForExternalEvent('never');
  },
};

function listHub(t) {
  const own = hub(t);
  return {
    ...own,
    serveLists: (workflows, more) => own.serve({ ...WORKFLOWS, ...workflows }, {}, { entities: { List }, ...more }),
    start: (name, input, id) => own.client.scheduleNewOrchestration(name, input, id),
    signal: (key, ...operation) => own.client.signalEntity(list(key), ...operation),
    call(...operation) { return own.result(this.start('call', operation)); },
    query: query => collect(own.client.getEntities(query)),
    async holders() { return (await this.query({ includeTransient: true })).flatMap(entity => entity.lockedBy ?? []); },
    items: (key, count) => until(`${key} has ${count} items`, async () => {
      const state = (await own.client.getEntity(list(key)))?.state;
      return state?.length >= count && state;
    }),
  };
}

// The SDK takes a second to stop a worker, so the tests overlap.
describe('durable entities', { concurrency: 4 }, () => {
  test('the example of the manual transfers its amount', async () => {
    const page = readFileSync(new URL('../../../../runtime/docs/applications/durable-entities.md', import.meta.url), 'utf8');
    const [, before, after] = page.match(/```js\n(.*?const options = ).*?(;.*?)```/s);
    const program = `import { connectionTo } from './connection.mjs';
      ${before}connectionTo('manual${process.pid}')${after}process.exit();`;
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program],
      { cwd: new URL('.', import.meta.url), timeout: TIMEOUT_SECONDS * 1000 });
    assert.equal(stdout, '30\n');
  });

  test('signals of clients, workflows and entities count once, in the order of each sender', async t => {
    const own = listHub(t);
    const numbers = range(300);
    await own.serveLists({
      async *send(flow) {
        for (const number of numbers) {
          if (number % 100 === 0) yield flow.createTimer(0.01);
          flow.entities.signalEntity(list('all'), 'add', ['workflow', number]);
          flow.entities.signalEntity(list('relay'), 'forward', ['all', ['entity', number]]);
        }
      },
    }, { workItemFilters: 'auto' });
    await own.serveLists({}, { workItemFilters: 'auto' });
    await own.start('send');
    for (const number of numbers) await own.signal('all', 'add', ['client', number]);
    await own.items('all', 3 * numbers.length);
    const items = await own.call('all', 'get');
    for (const sender of ['client', 'workflow', 'entity']) {
      assert.deepEqual(items.filter(item => item[0] === sender).map(item => item[1]), numbers, sender);
    }
  });

  test('each call gets its own result, behind the earlier signals of its workflow', async t => {
    const own = listHub(t);
    await own.serveLists({
      async *wide(flow) {
        flow.entities.signalEntity(list('Zoë@🌍'), 'add', 'first');
        return yield sdk.whenAll(range(4).map(number => flow.entities.callEntity(list('Zoë@🌍'), 'add', number)));
      },
    });
    assert.deepEqual(await own.result(own.start('wide')), [2, 3, 4, 5]);
    assert.deepEqual((await own.client.getEntity(list('Zoë@🌍'))).state, ['first', 0, 1, 2, 3]);
    assert.equal(await own.client.getEntity(list('zoë@🌍')), undefined);
  });

  for (const [what, operation, failure] of [
    ['throws', 'fail', /^RangeError: out of stock$/],
    ['is unknown', 'misspelled', /No suitable method/],
    ['leaves a state beyond 1 MiB', 'overflow', /the state of an entity/],
  ]) {
    test(`an operation that ${what} fails alone, changes nothing and sends nothing`, async t => {
      const own = listHub(t);
      // These wait for the worker, so they are one batch.
      await own.signal('a', 'add', 'before');
      await own.signal('a', operation);
      await own.signal('a', 'add', 'after');
      await own.serveLists();
      const { errorType, errorMessage } = await own.call('a', operation);
      assert.match(`${errorType}: ${errorMessage}`, failure);
      assert.deepEqual(await own.call('a', 'get'), ['before', 'after']);
    });
  }

  test('scheduled signals of clients, workflows and entities are not early, and hold up no other', async t => {
    const own = listHub(t);
    await own.serveLists({
      async *plan(flow) {
        const dueMillis = flow.currentUtcDateTime.getTime() + 1000;
        flow.entities.signalEntity(list('a'), 'stamp', dueMillis, { signalTime: new Date(dueMillis) });
        flow.entities.signalEntity(list('a'), 'remind', dueMillis);
      },
    });
    await own.signal('a', 'add', 'tomorrow', { signalTime: new Date(Date.now() + 86_400_000) });
    await own.result(own.start('plan'));
    for (const dueMillis of [Date.now() + 1000, Date.now() - 1000]) {
      await own.signal('a', 'stamp', dueMillis, { signalTime: new Date(dueMillis) });
    }
    assert.deepEqual(await own.items('a', 4), ['due', 'due', 'due', 'due']);
  });

  test('an entity starts a workflow, which replaces a finished one and no open one', async t => {
    const own = listHub(t);
    await own.serveLists({ async *echo(flow, input) { yield flow.waitForExternalEvent('go'); return input; } });
    for (const input of ['first', 'second']) {
      const id = await own.call('a', 'start', ['echo', input, 'job']);
      await own.call('a', 'start', ['echo', 'dropped', 'job']);
      await own.client.raiseOrchestrationEvent(id, 'go');
      assert.equal(await own.result(id), input);
    }
  });

  test('queries have pages, and choose by prefix, time and state', async t => {
    const own = listHub(t);
    await own.serveLists({}, { workItemFilters: 'auto' });
    const keys = range(7).map(number => `k${number}`);
    await own.result(own.start('addLocked', [...keys, 'z'], 'filler'));
    await own.client.signalEntity(new sdk.EntityInstanceId('unserved', 'waits'), 'add');
    const found = async query => (await own.query({ pageSize: 3, ...query })).map(entity => entity.id.key);

    const pages = await collect(own.client.getEntities({ instanceIdStartsWith: 'LIST@k', pageSize: 3 }).asPages());
    assert.deepEqual(pages.map(page => page.values.length), [3, 3, 1]);
    assert.deepEqual(pages.flatMap(page => page.values).map(one => [one.id.key, one.state]), keys.map(key => [key, ['filler']]));
    assert.deepEqual(await found({}), [...keys, 'z']);
    assert.deepEqual(await found({ includeTransient: true }), [...keys, 'z', 'waits']);
    const bare = await own.query({ includeState: false });
    assert.ok(bare.every(entity => !entity.includesState));

    const filledMillis = Math.max(...bare.map(entity => entity.lastModifiedTime));
    await own.signal('k3', 'add', 'later', { signalTime: new Date(filledMillis + 2) });
    await own.items('k3', 2);
    assert.deepEqual(await found({ lastModifiedFrom: new Date(filledMillis + 1) }), ['k3']);
    assert.deepEqual(await found({ lastModifiedTo: new Date(filledMillis) }), [...keys.filter(key => key !== 'k3'), 'z']);
  });

  test('a deleted entity leaves nothing, and cleaning spares states and the locks of open workflows', async t => {
    const own = listHub(t);
    await own.serveLists();
    await own.call('deleted', 'add', 'old');
    await own.call('deleted', 'delete');
    await own.start('hold', ['a', 'stateless'], 'holder');
    await own.items('a', 1);
    const cleaned = await own.client.cleanEntityStorage();
    assert.deepEqual([cleaned.emptyEntitiesRemoved, cleaned.orphanedLocksReleased], [0, 0]);
    assert.deepEqual((await own.query({ includeTransient: true })).map(entity => [entity.id.key, entity.lockedBy]),
      [['a', 'holder'], ['stateless', 'holder']]);
    assert.deepEqual(await own.call('deleted', 'get'), []);
  });

  for (const [end, status] of [
    ['release', Status.RUNNING], ['return', Status.COMPLETED], ['throw', Status.FAILED], ['terminate', Status.TERMINATED],
    ['continue-as-new', Status.RUNNING],
  ]) {
    test(`a lock keeps others out until it ends by ${end}`, async t => {
      const own = listHub(t);
      await own.serveLists();
      await own.start('hold', ['a', 'b'], 'holder');
      await own.items('a', 1);
      await own.signal('a', 'add', 'stranger');
      await own.client.waitForOrchestrationStart(await own.start('addLocked', ['b', 'a'], 'waiter'));
      const locked = await own.client.getEntity(list('a'));
      assert.deepEqual([locked.lockedBy, locked.state], ['holder', ['held']]);

      if (end === 'terminate') await own.client.terminateOrchestration('holder');
      else await own.client.raiseOrchestrationEvent('holder', 'end', end);

      await own.result('waiter');
      assert.deepEqual(await own.call('a', 'get'), ['held', ...end === 'terminate' ? [] : ['still held'], 'stranger', 'waiter']);
      assert.deepEqual(await own.holders(), []);
      await until('the holder has its status',
        async () => (await own.client.getOrchestrationState('holder')).runtimeStatus === status);
    });
  }

  test('a terminated waiter gives back the locks that it has, and gets no further one', async t => {
    const own = listHub(t);
    await own.serveLists();
    await own.start('hold', ['b'], 'holder');
    await own.items('b', 1);
    await own.start('addLocked', ['a', 'b'], 'waiter');
    await until('the waiter has its first lock', async () => (await own.holders()).includes('waiter'));
    await own.client.terminateOrchestration('waiter');
    assert.deepEqual(await own.call('a', 'get'), []);
    assert.deepEqual(await own.holders(), ['holder']);
    await own.client.terminateOrchestration('holder');
    assert.deepEqual(await own.call('b', 'get'), ['held']);
  });

  test('a worker that lacks the entity loses no signal and fails no call', async t => {
    const own = listHub(t);
    for (const number of range(3)) await own.signal('a', 'add', number);
    const lines = [];
    const note = line => lines.push(line);
    await own.serve(WORKFLOWS, {}, { logger: { error: note, warn: note, info: note, debug: note } });
    await until('that worker has got the signals', () => lines.some(line => line.includes('@list@a')));
    const caller = await own.start('call', ['a', 'get']);
    await own.client.waitForOrchestrationStart(caller);
    await own.serveLists();
    assert.deepEqual(await own.result(caller), [0, 1, 2]);
  });

  test('a rewind sends a failed call again, and no other call or signal', async t => {
    const own = listHub(t);
    class Stock extends List {
      ship() { return this.state.includes('mended') ? this.add('shipped') : this.fail(); }
    }
    await own.serveLists({
      async *order(flow) {
        yield flow.entities.callEntity(list('a'), 'add', 'called');
        flow.entities.signalEntity(list('a'), 'add', 'signaled');
        return yield flow.entities.callEntity(list('a'), 'ship');
      },
    }, { entities: { List: Stock } });
    const id = await own.start('order');
    assert.match((await own.finished(id)).failureDetails.message, /out of stock/);
    await own.signal('a', 'add', 'mended');
    await own.client.rewindInstance(id, 'mended');
    assert.equal(await own.result(id), 4);
    assert.deepEqual(await own.call('a', 'get'), ['called', 'signaled', 'mended', 'shipped']);
  });
});
