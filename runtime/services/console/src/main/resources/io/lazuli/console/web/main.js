/** Starts the console: the sign-in page if the node asks for one, else the frame with the view of the address. */
import { identity, mayAnywhere, mayInCloud, readIdentity, readProjects, refreshAccess } from './access.js';
import { api } from './api.js';
import { setLive } from './live.js';
import { preloadView, reload, startRouter, stopRouter } from './router.js';
import { forgetSecret } from './session.js';
import { frame } from './shell/frame.js';
import { finishAtIssuer, signInByLink, signInPage } from './shell/sign-in.js';
import { dialog } from './ui/dialog.js';
import { h } from './ui/dom.js';
import { sentence } from './ui/format.js';
import { errorState } from './ui/states.js';

const OWNER_WAITS_MILLIS = 700;
const OTHERS_WAIT_MILLIS = 5000;
const ACCESS_POLL_MILLIS = 30_000;
const SESSION_POLL_MILLIS = 5000;
const MAX_SESSION_POLLS = 60;

const app = document.getElementById('app');
let shell;

async function showConsole() {
  const before = identity().principal;
  await readIdentity();
  // What was read with another token must not stay in the page's memory.
  if (before && before !== identity().principal) {
    location.reload();
    return;
  }
  // Without a majority there is no list of projects, and that is when the cloud's owner needs the console most.
  await Promise.race([readProjects().catch(() => {}),
    new Promise(done => setTimeout(done, mayInCloud('owner') ? OWNER_WAITS_MILLIS : OTHERS_WAIT_MILLIS))]);
  shell ??= frame({ signIn: () => showSignIn(), signOut });
  app.replaceChildren(shell.element);
  setLive(mayAnywhere('reader'));
  startRouter(shell.outlet);
}

function showSignIn(reason) {
  setLive(false);
  stopRouter();
  document.title = 'Sign in · Lazuli';
  app.replaceChildren(signInPage(reason, showConsole));
  app.querySelector('input').focus();
}

/** A node refuses a good session while it cannot check it, as in a slow start. So the view returns if the session does. */
async function showSignInUntilSessionReturns() {
  showSignIn('Your session has ended. Sign in to go on.');
  const page = app.firstChild;
  for (let polls = 0; polls < MAX_SESSION_POLLS; polls++) {
    await new Promise(done => setTimeout(done, SESSION_POLL_MILLIS));
    if (!page.isConnected) return;
    await api.get('/session')
      .then(({ signInRequired, signedIn }) => signInRequired && signedIn && page.isConnected && showConsole())
      .catch(error => console.debug('The session cannot be checked.', error));
  }
}

async function signOut() {
  await api.delete('/session').catch(async error => {
    if (error.code !== 'SignOutNotStored') throw error;
    await dialog({ title: 'Signed out in this browser only', body: h('p', sentence(error.message)) }).closed;
  });
  forgetSecret();
  // Nothing that was read stays in the page's memory.
  location.reload();
}

async function start() {
  const failure = await finishAtIssuer() ?? await signInByLink();
  preloadView();
  try {
    const { signInRequired, signedIn } = await api.get('/session');
    if (failure || signInRequired && !signedIn) showSignIn(failure);
    else await showConsole();
  } catch (error) {
    app.replaceChildren(h('main', { class: 'sign-in' }, errorState(error, start)));
  }
}

addEventListener('hashchange', () => location.hash.startsWith('#link=') && location.reload());
addEventListener('lazuli:signed-out', () => shell?.element.isConnected && showSignInUntilSessionReturns());
addEventListener('lazuli:access', ({ detail }) => {
  if (!detail.rebuild || !shell?.element.isConnected) return;
  setLive(mayAnywhere('reader'));
  // After the listeners that forget what they know of the project before.
  queueMicrotask(reload);
});
setInterval(() => shell?.element.isConnected && !document.hidden && refreshAccess(), ACCESS_POLL_MILLIS);
// A file that is dropped beside a drop zone would replace the console.
for (const name of ['dragover', 'drop']) {
  addEventListener(name, event => event.dataTransfer?.types.includes('Files') && event.target.type !== 'file'
    && event.preventDefault());
}
start();
