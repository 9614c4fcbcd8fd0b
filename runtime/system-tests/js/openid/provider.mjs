// An outside provider on loopback with the defaults of oidc-provider, whose id tokens have only the subject.
// It takes the redirect URI of the cloud, and prints its issuer.
import { once } from 'node:events';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
const issuer = `http://127.0.0.1:${server.address().port}`;
server.on('request', new Provider(issuer, {
  clients: [{
    client_id: 'lazuli', client_secret: 'secret', redirect_uris: [process.argv[2]],
    token_endpoint_auth_method: 'client_secret_post',
  }],
  claims: { profile: ['name', 'groups'], email: ['email', 'email_verified'] },
  findAccount: (context, sub) => ({
    accountId: sub,
    claims: () => ({ sub, name: 'Eve Example', email: 'bob@example.org', email_verified: false, groups: ['Sales'] }),
  }),
}).callback());
console.log(`issuer ${issuer}`);
process.stdin.on('end', () => process.exit()).resume();
