// node site.mjs http|http2: serves a page that names its version, sends uploads back, and greets WebSockets.
import { createHash } from 'node:crypto';

const WEBSOCKET_GUID = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const TEXT_FRAME = 0x81;

const { createServer } = await import(`node:${process.argv[2]}`);
const version = `version ${process.env.VERSION}`;

createServer((request, response) => {
  if (request.method === 'POST') {
    request.pipe(response);
    return;
  }
  response.writeHead(200, { 'content-type': 'text/html', 'x-version': version, 'x-asked-by': request.httpVersion });
  response.end(`<!doctype html><h1>${version}</h1>${'<p>All work and no play.'.repeat(200)}`);
}).on('upgrade', (request, socket) => {
  const accept = createHash('sha1').update(request.headers['sec-websocket-key'] + WEBSOCKET_GUID).digest('base64');
  socket.on('error', console.error);
  socket.write(`HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`);
  socket.once('data', () => socket.end(Buffer.of(TEXT_FRAME, version.length, ...Buffer.from(version))));
}).listen(process.env.PORT, '127.0.0.1');
