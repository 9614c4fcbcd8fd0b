const MAX_ATTEMPTS = 30;
const RETRY_MILLIS = 1000;
const TIMEOUT_MILLIS = 20_000;
const REFRESH_MILLIS = 2000;
const MAX_WAITING = 50;
const MAX_LOG_LINES = 8;

const byId = id => document.getElementById(id);
const element = (tag, textContent) => Object.assign(document.createElement(tag), {textContent});
const pause = millis => new Promise(resume => setTimeout(resume, millis));
// crypto.randomUUID is missing on pages without TLS.
const newId = () => Array.from(crypto.getRandomValues(new Uint8Array(12)), byte => byte.toString(16).padStart(2, '0')).join('');

const key = new URLSearchParams(location.search).get('cart') || newId();
let lastTurn = Promise.resolve();
let waiting = 0;
let shown = '';

/** One attempt. Gives the content or a refusal, or null if the command may or may not have been handled. */
async function post(command) {
  try {
    const response = await fetch('/cart/' + encodeURIComponent(key),
        {method: 'POST', body: JSON.stringify(command), signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
    return response.status >= 500 ? null : await response.json();
  } catch {
    return null;
  }
}

/** Repeats a command until it is answered. Each attempt has the same id, so the cart counts it once. */
async function deliver(command) {
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    const answer = await post(command);
    if (answer && !(attempt === 1 && byId('lossy').checked)) {
      log(command, `attempt ${attempt}: ${answer.error ? 'refused' : 'answered'}`);
      return answer;
    }
    log(command, `attempt ${attempt}: no answer`);
    await pause(RETRY_MILLIS);
  }
  return {error: {message: 'The cart did not answer. Your last change may or may not have been made.'}};
}

/** One request at a time keeps the clicks in order, and no old answer replaces a newer one. */
function inTurn(request) {
  waiting++;
  lastTurn = lastTurn.then(request).then(show).catch(reportError).finally(() => waiting--);
}

function change(command) {
  const full = waiting >= MAX_WAITING;
  byId('problem').textContent = full ? 'Too many changes are waiting. This one was not sent.' : '';
  if (!full) {
    inTurn(() => deliver({...command, id: newId()}));
  }
}

function refresh() {
  if (waiting === 0 && !document.hidden) {
    inTurn(() => post({type: 'Get'}));
  }
}

function show(answer) {
  if (!answer) {
    shown = '';
    byId('status').textContent = 'The cart does not answer. Trying again…';
  } else if (answer.error) {
    byId('problem').textContent = answer.error.message;
  } else if (JSON.stringify(answer) !== shown) {
    shown = JSON.stringify(answer);
    showContent(answer);
  }
}

function showContent({items, status, payBy}) {
  const locked = status === 'CHECKED_OUT';
  const lines = Object.entries(items).map(([item, count]) => itemLine(item, count, locked));
  byId('items').replaceChildren(...lines);
  byId('shelf').disabled = locked;
  byId('check-out').hidden = locked;
  byId('check-out').disabled = lines.length === 0;
  byId('pay').hidden = !locked;
  byId('status').textContent = {
    OPEN: lines.length === 0 ? 'Your cart is empty.' : '',
    CHECKED_OUT: `Pay by ${new Date(payBy).toLocaleString()}, or a reminder opens the cart again.`,
    PAID: 'Paid. Thank you!',
    EXPIRED: 'The time to pay is over. Your cart is open again.',
  }[status];
}

function itemLine(item, count, locked) {
  const remove = Object.assign(element('button', '−'), {ariaLabel: `Remove one ${item}`, disabled: locked});
  remove.onclick = () => change({type: 'Remove', item, count: 1});
  const line = element('li', '');
  line.append(element('span', item), element('strong', `× ${count}`), remove);
  return line;
}

function log({type, item = '', id}, outcome) {
  const line = element('li', '');
  line.append(element('span', `${type} ${item}`), element('span', outcome), element('code', `id ${id.slice(0, 8)}`));
  byId('log').prepend(line);
  byId('log').children[MAX_LOG_LINES]?.remove();
}

history.replaceState(null, '', '?' + new URLSearchParams({cart: key}));
byId('key').textContent = key;
for (const button of byId('shelf').elements) {
  button.onclick = () => change({type: 'Add', item: button.value, count: 1});
}
byId('check-out').onclick = () => change({type: 'CheckOut'});
byId('pay').onclick = () => change({type: 'Pay'});
setInterval(refresh, REFRESH_MILLIS);
refresh();
