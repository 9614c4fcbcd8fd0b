// The load of DurableEntityTrialIT. Its arguments are a seed and the transfers a second. It prints a word for each transfer, audit
// and termination. When its input ends, it checks the books and prints its figures. A check that fails ends the process.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import grpc from '@grpc/grpc-js';
import sdk from '@microsoft/durabletask-js';
import { connectionTo } from '../connection.mjs';
import { TIMEOUT_SECONDS, collect, range, until } from '../hub.mjs';
import { ACCOUNTS, HUB, OPENING_BALANCE, account, journal } from './model.mjs';

const { OrchestrationStatus: Status } = sdk;
const OUTAGE_CODES = [grpc.status.UNAVAILABLE, grpc.status.DEADLINE_EXCEEDED, grpc.status.CANCELLED];
const MAX_AMOUNT = 100;
const AUDIT_PAUSE_MILLIS = 1000;
const TERMINATION_PAUSE_MILLIS = 2000;
const SIGNAL_PAUSE_MILLIS = 200;

const [seed, transfersPerSecond] = process.argv.slice(2);
const client = new sdk.TaskHubGrpcClient(connectionTo(HUB));
const completions = [];
const acknowledgedSignals = new Set();
let stopping = false;
process.stdin.on('end', () => { stopping = true; }).resume();

// Null if the outcome is unknown. gRPC may report a broken pipe as an internal error.
const attempt = call => call.then(value => ({ value }), error => {
  if (!OUTAGE_CODES.includes(error.code) && !error.message.includes('EPIPE')) throw error;
  return null;
});
const retried = async call => (await until(`${call} is answered`, () => attempt(call()))).value;

async function resultOf(id) {
  const state = await retried(() => client.waitForOrchestrationCompletion(id, true, TIMEOUT_SECONDS));
  assert.equal(state.runtimeStatus, Status.COMPLETED, `${id}: ${state.failureDetails?.message}`);
  return JSON.parse(state.serializedOutput ?? 'null');
}

// A repeated start would replace a finished workflow, so this is not for transfers that can complete.
const ensureStarted = (name, input, id) => retried(() => client.scheduleNewOrchestration(name, input, id).catch(error => {
  if (error.code !== grpc.status.ALREADY_EXISTS) throw error;
}));

function orderOf(id) {
  const [from, distance, amount] = createHash('sha256').update(`${seed}/${id}`).digest();
  const to = from + 1 + distance % (ACCOUNTS.length - 1);
  return { from: ACCOUNTS[from % ACCOUNTS.length], to: ACCOUNTS[to % ACCOUNTS.length], amount: 1 + amount % MAX_AMOUNT };
}

async function transfer(id, dueMillis) {
  if (!await attempt(client.scheduleNewOrchestration('transfer', orderOf(id), id))) return;
  await resultOf(id);
  completions.push({ id, dueMillis, endMillis: performance.now() });
  console.log('transfer');
}

async function transferAtConstantRate() {
  const all = [];
  for (let dueMillis = performance.now(); !stopping; dueMillis += 1000 / transfersPerSecond) {
    await delay(Math.max(0, dueMillis - performance.now()));
    all.push(transfer(`transfer-${all.length}`, dueMillis));
  }
  return (await Promise.all(all)).length;
}

async function audit(number) {
  await ensureStarted('audit', null, `audit-${number}`);
  assert.equal(await resultOf(`audit-${number}`), ACCOUNTS.length * OPENING_BALANCE, `the sum of audit ${number}`);
  console.log('audit');
}

// The waiter is a transfer that may have one of its locks. It ends before the holder of the other, so it must post nothing.
async function terminateWaiterAndHolder(number) {
  const [holder, waiter] = [`holder-${number}`, `waiter-${number}`];
  const order = orderOf(waiter);
  await ensureStarted('hold', order.to, holder);
  await until(`${holder} has its lock`, async () => (await retried(() => client.getEntity(account(order.to)))).lockedBy === holder);
  await ensureStarted('transfer', order, waiter);
  await retried(() => client.waitForOrchestrationStart(waiter, false, TIMEOUT_SECONDS));
  for (const id of [waiter, holder]) await retried(() => client.terminateOrchestration(id));
  console.log('termination');
}

async function signal(number) {
  if (await attempt(client.signalEntity(journal('client'), 'append', { number }))) acknowledgedSignals.add(number);
}

async function repeat(action, pauseMillis) {
  let count = 0;
  for (; !stopping; await delay(pauseMillis)) await action(count++);
  return count;
}

// These include the starts that have counted without an acknowledgement.
async function completedTransfers() {
  const ids = (await retried(() => collect(client.getAllInstances({ instanceIdPrefix: 'transfer-' })))).map(one => one.instanceId);
  for (const id of ids) await resultOf(id);
  assert.deepEqual(completions.filter(({ id }) => !ids.includes(id)), [], 'acknowledged transfers that are lost');
  return ids.map(id => ({ id, ...orderOf(id) }));
}

async function statesAtRest() {
  const entities = await until('no lock and no operation is left', async () => {
    const all = await retried(() => collect(client.getEntities({ includeTransient: true })));
    return all.every(entity => !entity.lockedBy && entity.backlogQueueSize === 0) && all;
  });
  return Object.fromEntries(entities.map(entity => [entity.id, entity.state]));
}

function checkAccount(key, transfers, states) {
  const own = transfers.filter(({ from, to }) => from === key || to === key);
  const balance = own.reduce((sum, { to, amount }) => sum + (to === key ? amount : -amount), OPENING_BALANCE);
  const entries = states[journal(key)] ?? [];
  assert.deepEqual(states[account(key)], { balance, postings: own.length });
  assert.deepEqual(entries.map(entry => entry.number), range(own.length));
  assert.deepEqual(entries.map(entry => entry.transfer).sort(), own.map(({ id }) => id).sort());
}

function checkSignals(states, sentByWorkflow) {
  const [ofClient, ofWorkflow] = ['client', 'workflow'].map(sender => states[journal(sender)].map(entry => entry.number));
  assert.deepEqual(ofWorkflow, range(sentByWorkflow));
  assert.deepEqual(ofClient.filter(number => acknowledgedSignals.has(number)), [...acknowledgedSignals]);
  assert.deepEqual(ofClient, [...new Set(ofClient)]);
}

function timesOfTransfers() {
  const seconds = millis => `${(millis / 1000).toFixed(1)} s`;
  const latencies = completions.map(one => one.endMillis - one.dueMillis).sort((a, b) => a - b);
  const gaps = completions.slice(1).map((one, before) => one.endMillis - completions[before].endMillis);
  return `median ${seconds(latencies[latencies.length >> 1])}, slowest ${seconds(latencies.at(-1))},`
    + ` longest gap between two ${seconds(Math.max(...gaps))}`;
}

await audit('first');
await ensureStarted('count', 0, 'counter');
const [started, audits, terminations, signals] = await Promise.all([transferAtConstantRate(), repeat(audit, AUDIT_PAUSE_MILLIS),
  repeat(terminateWaiterAndHolder, TERMINATION_PAUSE_MILLIS), repeat(signal, SIGNAL_PAUSE_MILLIS)]);
await retried(() => client.terminateOrchestration('counter'));
const counter = await retried(() => client.getOrchestrationState('counter'));
assert.equal(counter.runtimeStatus, Status.TERMINATED);
// A round that has not run yet has only its input.
const sentByWorkflow = Number(counter.serializedCustomStatus || counter.serializedInput);
const transfers = await completedTransfers();
await audit('last');
const states = await statesAtRest();
ACCOUNTS.forEach(key => checkAccount(key, transfers, states));
checkSignals(states, sentByWorkflow);

console.log(`transfers: ${started} started, ${completions.length} acknowledged, ${transfers.length} completed once
times of transfers: ${timesOfTransfers()}
audits with the right sum: ${audits + 2}
terminated: ${terminations} holders and as many waiters; no lock is left
signals that counted once and in order: ${2 * transfers.length} of entities, ${sentByWorkflow} of a workflow, \
${acknowledgedSignals.size} of the client (${signals - acknowledgedSignals.size} more were not acknowledged)`);
await client.stop();
