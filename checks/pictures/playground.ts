/** `npm run check playground [-- --port N]`: serves the playground on loopback. Port 0 is any. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import { playgroundPage } from '../../scripts/playground-page.ts';
import { command, whole } from '../harness/command-line.ts';

await command(async () => {
  // A fixed default lets a link from one machine work on another.
  const { values } = parseArgs({ options: { port: { type: 'string', default: '2180' } } });
  const port = whole('port', values.port, 0);
  const page = await playgroundPage();
  const server = createServer(({ url }, response) => {
    if (url?.split('?')[0] === '/') response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(page);
    else response.writeHead(404).end();
  });
  await once(server.listen(port, '127.0.0.1'), 'listening').catch((error: Error) => {
    throw new RangeError(`${error.message}: choose another port with --port`);
  });
  console.log(`The playground is at http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  return true;
});
