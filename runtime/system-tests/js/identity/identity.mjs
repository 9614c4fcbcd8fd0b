// Runs as a job with identity = on. Its argument names the credential. It prints what it has read back from storage.
import assert from 'node:assert/strict';
import { ClientSecretCredential, ManagedIdentityCredential } from '@azure/identity';
import { BlobServiceClient } from '@azure/storage-blob';
import { QueueServiceClient } from '@azure/storage-queue';

const { env } = process;
const kind = process.argv[2];

/** Without its variables a credential would call a public or link-local address. */
function local(name) {
  assert.match(new URL(env[name]).hostname, /^(127\.0\.0\.1|localhost)$/, name);
  return env[name];
}

function credentialOf() {
  if (kind === 'managed') {
    local('IDENTITY_ENDPOINT');
    assert.ok(env.IDENTITY_HEADER);
    return new ManagedIdentityCredential();
  }
  const authorityHost = new URL(local('LAZULI_ISSUER_URL')).origin.replace(/^http:/, 'https:');
  return new ClientSecretCredential('adfs', env.CLIENT_ID, env.CLIENT_SECRET, { authorityHost });
}

const credential = credentialOf();
const container = new BlobServiceClient(local('AZURE_STORAGEBLOB_RESOURCEENDPOINT'), credential).getContainerClient(`js-${kind}`);
await container.createIfNotExists();
await container.uploadBlockBlob('a', kind, kind.length);
const queue = new QueueServiceClient(local('AZURE_STORAGEQUEUE_RESOURCEENDPOINT'), credential).getQueueClient(`js-${kind}`);
await queue.createIfNotExists();
await queue.sendMessage(String(await container.getBlobClient('a').downloadToBuffer()));
console.log(`read ${(await queue.receiveMessages()).receivedMessageItems[0].messageText}`);
