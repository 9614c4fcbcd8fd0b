// node client.mjs SCENARIO PORT [CA-FILE]: calls the deployment rpc through a gateway, and fails if a promise is broken.
import grpc from '@grpc/grpc-js';
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { echo } from './echo.mjs';

const [scenario, port, caFile] = process.argv.slice(2);
const { CANCELLED, DEADLINE_EXCEEDED, NOT_FOUND, OK, UNAVAILABLE, UNIMPLEMENTED } = grpc.status;
// As in service.conf.
const INSTANCES = 2;
const STOP_TIMEOUT_MILLIS = 6000;
const CALL_INTERVAL_MILLIS = 10;

// Retries would hide failures.
const connect = host => new (grpc.makeGenericClientConstructor(echo))(`127.0.0.1:${port}`,
  caFile ? grpc.credentials.createSsl(readFileSync(caFile)) : grpc.credentials.createInsecure(),
  { 'grpc.default_authority': host, 'grpc.ssl_target_name_override': 'rpc.localhost', 'grpc.enable_retries': 0 });
const client = connect('rpc.localhost');

const answerOf = begin => new Promise((resolve, reject) => begin((error, answer) => error ? reject(error) : resolve(answer)));
const say = (request, options = {}) => answerOf(done => client.say(request, options, done));
const eventOf = (call, name) => new Promise(resolve => call.on(name, resolve));
const sayToAll = () => Promise.all(Array.from({ length: 20 }, () => say({ workMillis: 50 })));
const pidsOf = answers => new Set(answers.map(answer => answer.pid));

async function until(condition) {
  while (!await condition()) await pause(100);
}

async function openChat() {
  const call = client.chat();
  const status = Promise.race([eventOf(call, 'status'), eventOf(call, 'error')]);
  const tell = async text => {
    call.write({ text });
    return (await once(call, 'data'))[0];
  };
  return { call, status, tell, pid: (await tell('hello')).pid };
}

const scenarios = {
  async kinds() {
    const large = 'ü'.repeat(1 << 20);
    assert.ok((await say({ text: large })).text === large);

    const text = 'x'.repeat(5000);
    const counted = await client.count({ to: 500, text }).toArray();
    assert.deepEqual(counted, Array.from({ length: 500 }, (_, number) => ({ number, text })));

    const sum = await answerOf(done => {
      const call = client.sum(done);
      counted.forEach(message => call.write(message));
      call.end();
    });
    assert.equal(sum.characters, 500 * text.length);

    const chat = await openChat();
    for (const word of ['one', 'two']) assert.equal((await chat.tell(word)).text, word);
    chat.call.end().resume();
    assert.equal((await chat.status).code, OK);
  },

  async trailers() {
    const sent = new grpc.Metadata();
    sent.set('mark-bin', Buffer.of(0, 255, 10));
    const call = client.say({}, sent, assert.ifError);
    const [head, status] = await Promise.all([eventOf(call, 'metadata'), eventOf(call, 'status')]);
    assert.deepEqual([head.get('greeting'), status.metadata.get('mark-bin')], [['hello'], sent.get('mark-bin')]);

    const refusal = await answerOf(done => client.refuse({ text: '100 % über' }, done)).catch(error => error);
    assert.deepEqual([refusal.code, refusal.details, refusal.metadata.get('reason')], [NOT_FOUND, '100 % über', ['none']]);
    await assert.rejects(answerOf(done => connect('nobody.localhost').say({}, done)), { code: UNIMPLEMENTED, details: /nobody/ });
  },

  async deadline() {
    const { millisLeft } = await say({}, { deadline: Date.now() + 600_000 });
    assert.ok(millisLeft > 0 && millisLeft <= 600_000, `the server had ${millisLeft} ms`);
    await assert.rejects(say({ workMillis: 600_000 }, { deadline: Date.now() + 200 }), { code: DEADLINE_EXCEEDED });

    const chat = await openChat();
    chat.call.cancel();
    assert.equal((await chat.status).code, CANCELLED);
    await until(async () => (await sayToAll()).some(answer => answer.pid === chat.pid && answer.openChats === 0));
  },

  async health() {
    const chat = await openChat();
    await chat.tell('sicken');
    chat.call.end().resume();
    await until(async () => !pidsOf(await sayToAll()).has(chat.pid));
  },

  async kill() {
    const doomed = await openChat();
    const spared = await openChat();
    assert.notEqual(doomed.pid, spared.pid);
    doomed.call.write({ text: 'die' });
    assert.equal((await doomed.status).code, UNAVAILABLE);
    await until(async () => pidsOf(await sayToAll()).size === INSTANCES);
    assert.equal((await spared.tell('still here')).text, 'still here');
  },

  // Calls at a constant rate until the standard input ends. The test updates the deployment meanwhile.
  async update() {
    const chat = await openChat();
    const chatEnd = chat.status.then(status => ({ status, atMillis: performance.now() }));
    const calls = [];
    const beganAtMillis = performance.now();
    const load = setInterval(() => {
      const sentAtMillis = performance.now();
      while (calls.length < (sentAtMillis - beganAtMillis) / CALL_INTERVAL_MILLIS) {
        calls.push(say({ workMillis: 200 }).then(answer => ({ ...answer, sentAtMillis }), error => ({ error })));
      }
    }, CALL_INTERVAL_MILLIS);
    chat.call.resume();
    await sayToAll();
    console.log('loading');
    await once(process.stdin.resume(), 'end');
    const { status, atMillis } = await chatEnd;
    clearInterval(load);

    const answers = await Promise.all(calls);
    assert.deepEqual(answers.filter(answer => answer.error).map(answer => answer.error.message), []);
    assert.deepEqual([answers[0].version, answers.at(-1).version], ['1', '2']);
    assert.equal(status.code, UNAVAILABLE);
    // The instance was still Ready when its last call was sent, so a slow machine only lengthens this.
    const graceMillis = atMillis - answers.findLast(answer => answer.pid === chat.pid).sentAtMillis;
    assert.ok(graceMillis >= STOP_TIMEOUT_MILLIS - 1000, `the stream had ${graceMillis} ms`);
    console.log(`${answers.length} calls; the stream ended after ${Math.round(graceMillis)} ms: ${status.details}`);
  },
};

// The calls of one connection spread over all instances, once this gateway has heard of them.
await until(() => sayToAll().then(answers => pidsOf(answers).size === INSTANCES, error => console.log(error.message)));
await scenarios[scenario]();
process.exit(0);
