// An application that signs the user eve of the provider corp in with openid-client, and prints what it learns as JSON.
// It takes the issuer, its redirect URI and its secret.
import * as client from 'openid-client';

const [issuer, redirectUri, secret] = process.argv.slice(2);
const MAX_PAGES = 20;
const cookies = new Map();

/** Follows redirects and sends forms, as a browser without scripts does, until it is sent back to the application. */
async function browse(start) {
  let [url, form] = [start, undefined];
  for (let pages = 0; !url.href.startsWith(redirectUri); pages++) {
    const answer = await fetch(url, {
      method: form ? 'POST' : 'GET', body: form, redirect: 'manual',
      headers: { accept: 'text/html,application/xhtml+xml', cookie: [...cookies.values()].join('; ') },
    });
    answer.headers.getSetCookie().forEach(cookie => cookies.set(cookie.split('=')[0], cookie.split(';')[0]));
    const page = await answer.text();
    const next = answer.headers.get('location') ?? /<form[^>]* action="([^"]*)"/.exec(page)?.[1];
    if (!next || pages === MAX_PAGES) throw new Error(`${url} has answered ${answer.status}: ${page}`);
    form = answer.headers.has('location') ? undefined : new URLSearchParams([['login', 'eve'], ['password', 'any'],
      ...[...page.matchAll(/type="hidden" name="(\w+)" value="([^"]*)"/g)]
        .map(([, name, value]) => [name, value.replaceAll('&amp;', '&')])]);
    url = new URL(next, url);
  }
  return url;
}

const config = await client.discovery(new URL(issuer), 'app', secret, undefined,
  { execute: [client.allowInsecureRequests, client.enableNonRepudiationChecks] });
const checks = {
  pkceCodeVerifier: client.randomPKCECodeVerifier(), expectedState: client.randomState(), expectedNonce: client.randomNonce(),
};
const tokens = await client.authorizationCodeGrant(config, await browse(client.buildAuthorizationUrl(config, {
  redirect_uri: redirectUri, scope: 'openid profile email offline_access roles', domain_hint: 'corp',
  state: checks.expectedState, nonce: checks.expectedNonce,
  code_challenge: await client.calculatePKCECodeChallenge(checks.pkceCodeVerifier), code_challenge_method: 'S256',
})), checks);
const idToken = tokens.claims();
const userInfo = await client.fetchUserInfo(config, tokens.access_token, idToken.sub);
await client.tokenRevocation(config, tokens.access_token);
const afterRevocation = await client.fetchUserInfo(config, tokens.access_token, idToken.sub).catch(error => error.status);
const refreshed = (await client.refreshTokenGrant(config, tokens.refresh_token)).claims();
console.log(JSON.stringify({ idToken, userInfo, afterRevocation, refreshed }));
