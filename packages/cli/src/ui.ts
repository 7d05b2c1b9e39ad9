/** `quorate ui`: serves the dashboard of any place on loopback. */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import { untilAborted } from '@quorate/client/internal';
import { listenAt } from '@quorate/system/internal';
import { blueprintOf, REACH_HELP, reach, reachOptions } from './given-client.js';
import { givenPlace, PLACE_HELP } from './given-place.js';
import { ExitCode, type Io, UsageError } from './io.js';

export const UI_HELP = `quorate ui [PLACE] [options]: serves a dashboard for any ZooKeeper on 127.0.0.1

${PLACE_HELP}
The default is 127.0.0.1:2181. Name every separate server, so that each is counted.

  --port PORT           the port of the page (default: a free one)
  --allow-changes       allow edits, deletions, imports, ending sessions and hand-overs
  --hosts A,B           the names under which a proxy serves the page

${REACH_HELP}
It prints the address of the page. With a directory, an instance, a login or --allow-changes, the
address contains a secret, which keeps out the other users of this computer. It runs until Ctrl-C.
`;

/** An error of the API, so that a page from an earlier start can show it. */
const WRONG_ADDRESS = `${JSON.stringify({
  error: { code: 'FORBIDDEN', message: 'the address of quorate ui changes at each start: open the whole address that it has printed last' },
})}\n`;

export const uiOptions = {
  ...reachOptions,
  port: { type: 'string' },
  'allow-changes': { type: 'boolean' },
  hosts: { type: 'string' },
} as const;

export async function ui(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: uiOptions, allowPositionals: true });
  if (positionals.length > 1) throw new UsageError(`ui takes one connect string, like ${positionals.join(',')}`);
  const { port = '0', 'allow-changes': mayChange = false } = values;
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65_535) throw new UsageError(`--port must be 0 to 65535, not ${port}`);
  const place = givenPlace(positionals[0] ?? '127.0.0.1:2181', { values, io, bareName: 'host' });
  const [{ createServer }, { handlerOf, isHostName, openDashboard }] = await Promise.all([
    import('node:http'),
    import('./dashboard-parts.js'),
  ]);
  const hosts = values.hosts?.split(',').map((name) => name.trim());
  if (hosts?.every(isHostName) === false) throw new UsageError(`--hosts takes names without ports, like ops.example, not ${values.hosts}`);

  await using reached = await reach(place, values, io);
  const blueprint = blueprintOf(reached);
  // The secret in the address decides who is admitted.
  const options = { allow: () => true, allowChanges: mayChange ? () => true : undefined, hosts };
  const host = openDashboard({ blueprint: () => blueprint }, options, { hosts: '--hosts', allowChanges: '--allow-changes' });
  await using handler = handlerOf(host);
  const base = Buffer.from(mayChange || reached.isPrivileged ? `/${randomBytes(16).toString('hex')}/` : '/');
  const server = createServer((request, response) => {
    const given = Buffer.from(`${request.url}/`).subarray(0, base.length);
    if (given.length === base.length && timingSafeEqual(given, base)) handler(request, response);
    else response.writeHead(403, { 'content-type': 'application/json' }).end(WRONG_ADDRESS);
  });
  await listenAt(server, '127.0.0.1', Number(port));
  io.stdout.write(`http://127.0.0.1:${(server.address() as AddressInfo).port}${base}\n`);

  // The first question also begins the plots of Apache's servers, which keep no history.
  const { mayFail, warnings } = await host.monitor.health();
  if (mayFail === null) io.stderr.write(`${warnings.map(({ text }) => `${text}\n`).join('')}The page keeps trying.\n`);
  await untilAborted(io.stop);
  server.close().closeAllConnections();
  return ExitCode.OK;
}
