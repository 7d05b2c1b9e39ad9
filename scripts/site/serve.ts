/** Serves the built site on loopback. `vitepress preview` would listen on every address. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import sirv from 'sirv';
import { SITE } from './paths.ts';

export interface ServedSite extends AsyncDisposable {
  readonly url: string;
}

/** Starts the server. @throws RangeError if it cannot listen on the port. */
export async function serveSite(base: string, port: number): Promise<ServedSite> {
  // With `dev`, each request looks at the disk, so a later build shows without a restart.
  const sendFile = sirv(SITE, { dev: true, etag: true });
  const notFoundPage = readFileSync(join(SITE, '404.html'));
  const server = createServer((request, response) => {
    const sendNotFound = (): void => {
      response.writeHead(404, { 'content-type': 'text/html; charset=utf-8' }).end(notFoundPage);
    };
    if (request.url?.startsWith(base)) {
      request.url = request.url.slice(base.length - 1);
      sendFile(request, response, sendNotFound);
    } else {
      sendNotFound();
    }
  });
  await once(server.listen(port, '127.0.0.1'), 'listening').catch((error: Error) => {
    throw new RangeError(`${error.message}: choose another port with --port`);
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`;
  return { url, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}
