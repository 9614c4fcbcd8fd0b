import grpc from '@grpc/grpc-js';
import { once } from 'node:events';
import { echo } from './echo.mjs';

// The two answers of grpc.health.v1, in protobuf.
const SERVING = Buffer.of(8, 1);
const NOT_SERVING = Buffer.of(8, 2);

const self = { pid: process.pid, version: process.env.VERSION };
let health = SERVING;
let openChats = 0;

function metadata(name, value) {
  const entries = new grpc.Metadata();
  entries.set(name, value);
  return entries;
}

const server = new grpc.Server();
server.addService({ check: { path: '/grpc.health.v1.Health/Check', requestDeserialize: String, responseSerialize: bytes => bytes } }, {
  check: (call, reply) => call.request.endsWith('trial.Echo') ? reply(null, health) : reply({ code: grpc.status.NOT_FOUND }),
});
server.addService(echo, {
  say(call, reply) {
    const answer = { ...self, text: call.request.text, openChats, millisLeft: call.getDeadline() - Date.now() };
    const trailers = metadata('mark-bin', call.metadata.get('mark-bin')[0] ?? Buffer.of(0));
    call.sendMetadata(metadata('greeting', 'hello'));
    setTimeout(() => reply(null, answer, trailers), call.request.workMillis ?? 0);
  },
  refuse: (call, reply) => reply({ code: grpc.status.NOT_FOUND, details: call.request.text, metadata: metadata('reason', 'none') }),
  async count(call) {
    for (let number = 0; number < call.request.to; number++) {
      if (!call.write({ number, text: call.request.text })) await once(call, 'drain');
    }
    call.end();
  },
  sum(call, reply) {
    let characters = 0;
    call.on('data', message => characters += message.text.length).on('end', () => reply(null, { characters }));
  },
  chat(call) {
    openChats++;
    call.once('cancelled', () => openChats--).on('end', () => call.end());
    call.on('data', ({ text }) => {
      if (text === 'die') process.kill(process.pid, 'SIGKILL');
      if (text === 'sicken') health = NOT_SERVING;
      call.write({ ...self, text });
    });
  },
});
// SIGTERM ends this process at once, so only the gateway's drain keeps calls from failing.
server.bindAsync(`127.0.0.1:${process.env.PORT}`, grpc.ServerCredentials.createInsecure(), error => {
  if (error) throw error;
});
