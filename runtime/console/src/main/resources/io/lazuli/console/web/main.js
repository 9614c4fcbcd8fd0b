/** Starts the console: the sign-in page if the node asks for one, else the frame with the view of the address. */
import { api } from './api.js';
import { setLive } from './live.js';
import { preloadView, startRouter, stopRouter } from './router.js';
import { frame } from './shell/frame.js';
import { signInPage } from './shell/sign-in.js';
import { h } from './ui/dom.js';
import { errorState } from './ui/states.js';

const app = document.getElementById('app');
let shell;

function showConsole(signInRequired) {
  shell ??= frame({ signOut: signInRequired && signOut });
  app.replaceChildren(shell.element);
  setLive(true);
  startRouter(shell.outlet);
}

function showSignIn(reason) {
  setLive(false);
  stopRouter();
  document.title = 'Sign in · Lazuli';
  app.replaceChildren(signInPage(reason, () => showConsole(true)));
  app.querySelector('input').focus();
}

async function signOut() {
  await api.delete('/session');
  // Nothing that was read stays in the page's memory.
  location.reload();
}

async function start() {
  preloadView();
  try {
    const { signInRequired, signedIn } = await api.get('/session');
    if (signInRequired && !signedIn) showSignIn();
    else showConsole(signInRequired);
  } catch (error) {
    app.replaceChildren(h('main', { class: 'sign-in' }, errorState(error, start)));
  }
}

addEventListener('lazuli:signed-out', () => shell?.element.isConnected
  && showSignIn('Your session has ended. Sign in to go on.'));
// A file that is dropped beside a drop zone would replace the console.
for (const name of ['dragover', 'drop']) {
  addEventListener(name, event => event.dataTransfer?.types.includes('Files') && event.target.type !== 'file'
    && event.preventDefault());
}
start();
