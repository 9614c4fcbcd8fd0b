// A worker of DurableEntityTrialIT. Its argument is the number of the operation in which it kills itself.
import sdk from '@microsoft/durabletask-js';
import { connectionTo } from '../connection.mjs';
import { ACCOUNTS, HUB, OPENING_BALANCE, account, journal } from './model.mjs';

const SIGNALS_PER_ROUND = 5;
const SIGNAL_INTERVAL_SECONDS = 0.5;
let operationsLeft = Number(process.argv[2]);

class CrashingEntity extends sdk.TaskEntity {
  async run(operation) {
    const result = await super.run(operation);
    if (--operationsLeft === 0) process.kill(process.pid, 'SIGKILL');
    return result;
  }
}

class Account extends CrashingEntity {
  initializeState() { return { balance: OPENING_BALANCE, postings: 0 }; }
  balance() { return this.state.balance; }

  post({ transfer, balance }) {
    this.state.balance = balance;
    this.context.signalEntity(journal(this.context.id.key), 'append', { number: this.state.postings++, transfer });
  }
}

class Journal extends CrashingEntity {
  initializeState() { return []; }
  append(entry) { this.state.push(entry); }
}

const balances = (flow, keys) => sdk.whenAll(keys.map(key => flow.entities.callEntity(account(key), 'balance')));
const worker = new sdk.TaskHubGrpcWorker(connectionTo(HUB));
worker.addNamedEntity('account', () => new Account());
worker.addNamedEntity('journal', () => new Journal());

// It writes what it has computed from its reads, so only the locks keep the sum. Half of the transfers end without a release.
worker.addNamedOrchestrator('transfer', async function* (flow, { from, to, amount }) {
  const lock = yield flow.entities.lockEntities(account(from), account(to));
  const [source, target] = yield balances(flow, [from, to]);
  yield flow.entities.callEntity(account(from), 'post', { transfer: flow.instanceId, balance: source - amount });
  yield flow.entities.callEntity(account(to), 'post', { transfer: flow.instanceId, balance: target + amount });
  if (amount % 2 === 0) lock.release();
});

worker.addNamedOrchestrator('audit', async function* (flow) {
  const lock = yield flow.entities.lockEntities(...ACCOUNTS.map(account));
  const all = yield balances(flow, ACCOUNTS);
  lock.release();
  return all.reduce((sum, balance) => sum + balance);
});

worker.addNamedOrchestrator('hold', async function* (flow, key) {
  yield flow.entities.lockEntities(account(key));
  yield flow.waitForExternalEvent('never');
});

// The custom status is the number of signals that it has sent.
worker.addNamedOrchestrator('count', async function* (flow, first) {
  for (let number = first; number < first + SIGNALS_PER_ROUND; number++) {
    flow.entities.signalEntity(journal('workflow'), 'append', { number });
    flow.setCustomStatus(number + 1);
    yield flow.createTimer(SIGNAL_INTERVAL_SECONDS);
  }
  flow.continueAsNew(first + SIGNALS_PER_ROUND, false);
});

// The process ends with the test's JVM. It also ends if its first connection fails, because the SDK then gives up.
process.stdin.on('end', () => process.exit()).resume().unref();
await worker.start();
