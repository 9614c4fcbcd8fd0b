import { readFileSync } from 'node:fs';
import grpc from '@grpc/grpc-js';

const quiet = { error() {}, warn() {}, info() {}, debug() {} };

// The options of a client or worker. $WORKFLOW_ENDPOINT has one URL, or several with commas, of which the first that answers is
// used. With https://, $WORKFLOW_CA names the file of the cloud's CA. Production mode needs $WORKFLOW_TOKEN.
export function connectionTo(hub) {
  const { WORKFLOW_ENDPOINT: urls = 'http://127.0.0.1:10003', WORKFLOW_CA: ca, WORKFLOW_TOKEN: token } = process.env;
  const hosts = urls.split(',').map(url => new URL(url).host);
  return {
    hostAddress: hosts.length === 1 ? hosts[0] : `ipv4:${hosts.join()}`,
    logger: quiet,
    credentials: urls.startsWith('https:') ? grpc.credentials.createSsl(readFileSync(ca)) : undefined,
    metadataGenerator: async () => {
      const metadata = new grpc.Metadata();
      metadata.set('taskhub', hub);
      if (token) metadata.set('authorization', `Bearer ${token}`);
      return metadata;
    },
  };
}
