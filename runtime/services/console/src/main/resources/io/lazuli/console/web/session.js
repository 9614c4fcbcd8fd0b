/**
 * The secret without which the session's cookie opens nothing. Cookies go to all ports of a host, but this storage belongs to
 * one origin. There is no secret on a real name with HTTPS.
 */
const HEADER = 'Lazuli-Session-Secret';
const STORED = 'lazuli-session-secret';
/** How a link to another node of this host hands it over. A fragment reaches no server. */
const HANDED = /^#session=([\w.-]+);(.*)$/s;

let unstored = '';

function secret() {
  try {
    return localStorage.getItem(STORED) ?? unstored;
  } catch {
    return unstored;
  }
}

function remember(value) {
  try {
    localStorage.setItem(STORED, value);
  } catch {
    // The browser keeps nothing for this site: the session lasts as long as the page.
    unstored = value;
  }
}

export const hasSecret = () => secret() !== '';

export const secretHeader = () => hasSecret() ? { [HEADER]: secret() } : {};

/** Takes it from the answer to a sign-in. */
export function keepSecretOf(response) {
  if (response.headers.has(HEADER)) remember(response.headers.get(HEADER));
}

export const forgetSecret = () => remember('');

/** The fragment that opens the present view at another console, which gets the secret if it gets the cookie. */
export const fragmentFor = url =>
  hasSecret() && url.hostname === location.hostname ? `#session=${secret()};${location.hash.slice(1)}` : location.hash;

const handed = HANDED.exec(location.hash);
if (handed) {
  remember(handed[1]);
  history.replaceState(null, '', `#${handed[2]}`);
}
