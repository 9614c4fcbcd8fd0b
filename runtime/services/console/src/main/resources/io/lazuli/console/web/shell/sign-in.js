import { api } from '../api.js';
import { button, whileBusy } from '../ui/button.js';
import { h, setChildren } from '../ui/dom.js';
import { field } from '../ui/form.js';
import { sentence } from '../ui/format.js';
import { notice } from '../ui/layout.js';

export const logo = () => [h('img', { src: '/console/logo.svg', alt: '', width: 24, height: 24 }), 'Lazuli'];

/** Hands in the code with which the issuer has sent the browser back, if there is one. Gives the reason if that fails. */
export async function finishAtIssuer() {
  const code = new URLSearchParams(location.search).get('code');
  if (code === null) return undefined;
  history.replaceState(null, '', '/');
  try {
    history.replaceState(null, '', (await api.put('/session/issuer', { code })).url);
    return undefined;
  } catch (error) {
    return sentence(error.message);
  }
}

/** Hands in the code of an address from `lazuli console`, if there is one. Gives the reason if that fails. */
export async function signInByLink() {
  const [, token] = /^#link=(\w+)$/.exec(location.hash) ?? [];
  if (!token) return undefined;
  history.replaceState(null, '', '/');
  try {
    await api.post('/session', { token });
    return undefined;
  } catch (error) {
    return error.status === 401 ? 'This address was used already, or has expired. Run "lazuli console" again.'
      : sentence(error.message);
  }
}

/** Leads to the issuer, or asks for a token. The view that the address names follows either. */
export function signInPage(reason, onSignedIn) {
  const token = field({ label: 'Token', name: 'token', type: 'password', required: true,
    autocomplete: 'current-password' });
  const problem = h('div', { role: 'alert', class: 'form-problem' }, reason && notice({ tone: 'info' }, reason));
  const submit = button('Sign in', { type: 'submit' });

  async function goToIssuer() {
    try {
      location.assign((await api.post('/session/issuer', { view: location.hash })).url);
    } catch (error) {
      setChildren(problem, notice({ tone: 'bad' }, sentence(error.message)));
    }
  }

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
      problem, button('Continue with your account', { icon: 'user', kind: 'primary', onclick: goToIssuer }),
      h('div', { class: 'or' }, 'or'), token, submit,
      h('p', { class: 'hint' }, 'An owner makes a token with ', h('code', 'lazuli token create'), '. The setting ',
        h('code', 'lazuli.admin.token'), ' of the nodes works too, and so does ', h('code', 'lazuli console'),
        ' on their machine.')));
}
