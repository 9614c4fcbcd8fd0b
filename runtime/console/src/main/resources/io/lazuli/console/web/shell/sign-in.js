import { api } from '../api.js';
import { button, whileBusy } from '../ui/button.js';
import { h, setChildren } from '../ui/dom.js';
import { field } from '../ui/form.js';
import { sentence } from '../ui/format.js';
import { notice } from '../ui/layout.js';

export const logo = () => [h('img', { src: '/console/logo.svg', alt: '', width: 24, height: 24 }), 'Lazuli'];

/** Asks for a token. The address stays as it is, so the view that it names follows. */
export function signInPage(reason, onSignedIn) {
  const token = field({ label: 'Token', name: 'token', type: 'password', required: true,
    autocomplete: 'current-password' });
  const problem = h('div', { role: 'alert', class: 'form-problem' }, reason && notice({ tone: 'info' }, reason));
  const submit = button('Sign in', { type: 'submit', kind: 'primary' });

  async function signIn() {
    setChildren(problem);
    try {
      await api.post('/session', { token: token.control.value.trim() });
      if (!(await api.get('/session')).signedIn) {
        throw new Error('The browser did not keep the session. Allow cookies for this address.');
      }
      await onSignedIn();
    } catch (error) {
      const cause = error.status === 401 ? 'This is not a valid token of this cloud. It may have ended or been revoked.'
        : sentence(error.message);
      setChildren(problem, notice({ tone: 'bad' }, cause));
      token.control.select();
    }
  }

  const onsubmit = event => {
    event.preventDefault();
    whileBusy(submit, signIn);
  };
  return h('main', { class: 'sign-in' }, h('div', { class: 'brand' }, logo()),
    h('form', { class: 'card stack', onsubmit },
      h('div', h('h1', 'Sign in'), h('p', { class: 'subtitle' }, `to the console at ${location.host}`)),
      token, problem, submit,
      h('p', { class: 'hint' }, 'An owner makes one with ', h('code', 'lazuli token create'), '. The setting ',
        h('code', 'lazuli.admin.token'), ' of the nodes works too.')));
}
