import { expect, onTestFinished, test } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { openHttpPort, textAnswer } from '../src/net/http/http-port.js';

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
