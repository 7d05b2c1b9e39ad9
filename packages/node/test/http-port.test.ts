/** Unusual and malformed requests to a server's HTTP ports. */
import { afterEach, expect, test } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { type Answerer, type OpenHttpPort, openHttpPort } from '../src/sockets/http-port.js';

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
