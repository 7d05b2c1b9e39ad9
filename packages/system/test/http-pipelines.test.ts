import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { text as textOf } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { Authority } from '../../../checks/harness/certificates.ts';
import { type OpenHttpPort, openHttpPort, textAnswer } from '../src/net/http/http-port.js';

test.each([
  [64, 64],
  [65, 0],
])('of %i requests in one pipeline, %i are answered', async (length, answered) => {
  const port = await openHttpPort({ port: 0 }, ({ path }) => textAnswer(200, path));
  onTestFinished(() => port.close());
  const paths = Array.from({ length }, (_, index) => `/${index}`);
  const requests = paths.map((path) => `GET ${path} HTTP/1.1\r\nHost: a\r\n`).join('\r\n');
  const text = await ask(port.address, `${requests}Connection: close\r\n\r\n`).catch(() => '');
  expect(text.match(/^\/\d+$/gm) ?? []).toEqual(paths.slice(0, answered));
});

describe('clients that close their side after their requests', () => {
  const REQUEST = 'GET /a HTTP/1.1\r\nHost: a\r\n\r\n';
  const placeOf = ({ address }: OpenHttpPort) => ({ host: '127.0.0.1', port: Number(address.split(':')[1]) });

  test.each(['HTTP', 'HTTPS'])('all get their answers by %s', async (scheme) => {
    const { key, cert, ca } = await (await Authority.found('a')).issue('127.0.0.1');
    const tls = scheme === 'HTTPS' ? { key, cert, clientCertificates: 'NONE' as const } : undefined;
    const port = await openHttpPort({ port: 0, tls }, () => textAnswer(200, 'fine'));
    onTestFinished(() => port.close());
    const sockets = Array.from({ length: 8 }, (): Socket => (tls ? connectTls({ ...placeOf(port), ca }) : connect(placeOf(port))));
    await Promise.all(sockets.map((socket) => once(socket, tls ? 'secureConnect' : 'connect')));
    const answers = await Promise.all(sockets.map((socket) => textOf(socket.end(REQUEST.repeat(3)))));
    expect(answers.join('').match(/fine/g)).toHaveLength(8 * 3);
  });

  test.each([
    ['a command', '/elsewhere', 5_000],
    ['a mount', '/a', 0],
  ])('lose their connection if %s has no answer, because they may have gone', async (_, path, ms) => {
    let onRequest!: (request: { readonly socket: Socket }) => void;
    const arrived = new Promise<{ readonly socket: Socket }>((resolve) => (onRequest = resolve));
    const port = await openHttpPort({ port: 0 }, (request) => new Promise(() => onRequest(request)), undefined, {
      path,
      handler: onRequest,
    });
    onTestFinished(() => port.close());
    const client = connect(placeOf(port));
    client.write(REQUEST);
    const { socket } = await arrived;
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    client.end();
    await once(socket, 'end');
    vi.advanceTimersByTime(ms);
    expect(socket.destroyed).toBe(true);
  });
});
