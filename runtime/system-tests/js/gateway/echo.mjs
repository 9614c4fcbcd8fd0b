// The service trial.Echo. Its messages are JSON, so it needs no generated code.
const serialize = value => Buffer.from(JSON.stringify(value));
const deserialize = bytes => JSON.parse(bytes);

const method = (name, requestStream, responseStream) => ({
  path: `/trial.Echo/${name}`, requestStream, responseStream,
  requestSerialize: serialize, requestDeserialize: deserialize, responseSerialize: serialize, responseDeserialize: deserialize,
});

export const echo = {
  say: method('Say', false, false),
  refuse: method('Refuse', false, false),
  count: method('Count', false, true),
  sum: method('Sum', true, false),
  chat: method('Chat', true, true),
};
