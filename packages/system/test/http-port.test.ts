/** Unusual and malformed requests to a server's HTTP ports. */
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { get } from 'node:https';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterEach, expect, test, vi } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { Authority } from '../../../checks/harness/certificates.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { type Answerer, type Mount, type OpenHttpPort, openHttpPort } from '../src/net/http/http-port.js';

let port: OpenHttpPort | undefined;
afterEach(() => port?.close());

/** Returns the status line and the last line of the answer to a request. */
async function answerTo(request: string, answer: Answerer): Promise<readonly (string | undefined)[]> {
  port = await openHttpPort({ port: 0 }, answer);
  const lines = (await ask(port.address, `${request} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`)).split(/\r?\n/);
  return [lines[0], lines.at(-2)];
}

const echo: Answerer = ({ method, path }) => ({ status: 200, type: 'text/plain', body: `${method} ${path}\n` });

test.each([
  ['GET /ready?a=b', 'HTTP/1.1 200 OK', 'GET /ready'],
  ['GET //', 'HTTP/1.1 200 OK', 'GET //'],
  ['GET //ready', 'HTTP/1.1 200 OK', 'GET //ready'],
  ['GET http://proxy.example/ready', 'HTTP/1.1 200 OK', 'GET /ready'],
  ['GET http://[', 'HTTP/1.1 400 Bad Request', 'invalid path'],
  ['OPTIONS *', 'HTTP/1.1 400 Bad Request', 'invalid path'],
])('%s', async (request, status, body) => {
  expect(await answerTo(request, echo)).toEqual([status, body]);
});

test.each<[string, Answerer]>([
  ['throws', () => expect.unreachable()],
  ['rejects', () => Promise.reject(new Error('x'))],
])('a handler that %s yields status 500', async (_, answer) => {
  expect(await answerTo('GET /', answer)).toEqual(['HTTP/1.1 500 Internal Server Error', 'internal error']);
});

test('an answer that cannot be sent ends the connection, and not the process', async () => {
  const unsendable: Answerer = () => ({ status: 200, type: 'text/plain', body: '', headers: { 'x-name': 'a\nb' } });
  expect(await answerTo('GET /', unsendable)).toEqual(['', undefined]);
});

test('a body may take long only while a mount reads it', async () => {
  const handler: Mount['handler'] = (request, response) =>
    void (request.url === '/mount/read' ? text(request).then((body) => response.end(body)) : response.writeHead(401).end());
  port = await openHttpPort({ port: 0 }, echo, undefined, { path: '/mount', handler });
  const { address } = port;
  const upload = httpRequest(`http://${address}/mount/read`, { method: 'POST', agent: false });
  const answered = once(upload, 'response');
  await new Promise((resolve) => upload.write('early, ', resolve));
  const stall = (path: string): Promise<string> => ask(address, `POST ${path} HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n1`);
  expect(await Promise.all([stall('/command'), stall('/mount/refuse')])).toEqual([
    expect.stringMatching(/^HTTP.1.1 408/),
    expect.stringMatching(/^HTTP.1.1 401/),
  ]);
  upload.end('late');
  expect(await text((await answered)[0] as IncomingMessage)).toBe('early, late');
});

// Windows completes a write as a whole.
test.runIf(IS_POSIX)('a long answer over HTTPS goes on while its client reads, and no longer', async () => {
  const MIB = 1024 * 1024;
  const issued = await (await Authority.found('Test CA')).issue('127.0.0.1');
  const sockets: Socket[] = [];
  port = await openHttpPort({ port: 0, tls: { ...issued, clientCertificates: 'NONE' } }, ({ socket }) => {
    sockets.push(socket);
    return { status: 200, type: 'text/plain', body: 'x'.repeat(128 * MIB) };
  });
  const [response] = (await once(get(`https://${port.address}/`, { ca: issued.ca, agent: false }), 'response')) as [IncomingMessage];
  response.on('error', () => {});
  const [socket] = sockets as [Socket];
  const setTimeout = vi.spyOn(socket, 'setTimeout');
  // Fake timers do not move the timeout of a socket.
  socket.emit('timeout');
  expect(socket.destroyed).toBe(false);
  while (response.socket.bytesRead < 48 * MIB) await once(response, 'data');
  socket.emit('timeout');
  expect([socket.destroyed, setTimeout.mock.calls.length]).toEqual([false, 2]);
  socket.emit('timeout');
  expect(socket.destroyed).toBe(true);
});
