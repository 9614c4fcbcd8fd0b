// An oidc-provider on loopback that accepts each refresh token only once. It takes the redirect URI of the cloud, and prints its
// issuer. GET /control?user=ada&disabled=ada&failure=503 changes the state below, and answers with it.
import { once } from 'node:events';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const DAY_SECONDS = 24 * 60 * 60;
const state = { user: '', disabled: '', failure: '', refreshes: 0, consents: 0 };

const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const issuer = `http://127.0.0.1:${server.address().port}`;
const provider = new Provider(issuer, {
  clients: [{
    client_id: 'lazuli', client_secret: 'secret', redirect_uris: [process.argv[2]],
    token_endpoint_auth_method: 'client_secret_post', grant_types: ['authorization_code', 'refresh_token'],
  }],
  claims: { profile: ['groups'], email: ['email'] },
  features: { devInteractions: { enabled: false } },
  rotateRefreshToken: true,
  // The cloud's clock runs ahead.
  ttl: { IdToken: DAY_SECONDS },
  findAccount: (context, sub) =>
    sub === state.disabled ? undefined : { accountId: sub, claims: () => ({ sub, groups: ['Sales'] }) },
});
provider.on('refresh_token.consumed', () => state.refreshes++);

/** The user signs in and agrees at once. */
async function interact(request, response) {
  const { params } = await provider.interactionDetails(request, response);
  if (params.prompt === 'consent') state.consents++;
  const grant = new provider.Grant({ accountId: state.user, clientId: params.client_id });
  grant.addOIDCScope(params.scope);
  const result = { login: { accountId: state.user }, consent: { grantId: await grant.save() } };
  await provider.interactionFinished(request, response, result);
}

const serve = provider.callback();
server.on('request', (request, response) => {
  const { pathname, searchParams } = new URL(request.url, issuer);
  if (pathname === '/control') response.end(JSON.stringify(Object.assign(state, Object.fromEntries(searchParams))));
  else if (state.failure === 'reset') request.socket.destroy();
  else if (state.failure && pathname === '/token') response.writeHead(Number(state.failure)).end('<h1>Try again later</h1>');
  else if (pathname.startsWith('/interaction/')) interact(request, response);
  else serve(request, response);
});
console.log(`issuer ${issuer}`);
process.stdin.on('end', () => process.exit()).resume();
