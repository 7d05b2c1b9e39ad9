/** A service with a server of the kind that its argument names. It obeys the lines of its input. */
import { execFileSync } from 'node:child_process';
import { open } from 'node:fs';
import { createInterface } from 'node:readline';
import { Client } from '@quorate/client';
import { defineMachine } from '@quorate/machine';
import { inProcessConnector } from 'quorate';
import { joinEnsemble, openEnsemble, startMachine, startServer } from '../../src/index.js';

const POOL_THREADS = Number(process.env.UV_THREADPOOL_SIZE ?? 4);

interface User {
  write(text: string): Promise<unknown>;
  close(): Promise<void>;
}

const [kind = '', dataDir = '', port] = process.argv.slice(2);
const listen = `127.0.0.1:${port}`;
const print = ({ err }: { err?: Error }, message: string): void => console.log(message, err?.message ?? '');
const logger = { info() {}, warn: print, error: print };
const join = { name: 'shop', dataDir, listen, members: [listen], founders: 1, leaveTimeoutMs: 500, logger };

async function userOf(client: Client, owner: Pick<User, 'close'>): Promise<User> {
  const path = `/${process.pid}`;
  await client.create(path);
  return { write: (text) => client.setData(path, text), close: () => owner.close() };
}

async function start(): Promise<User> {
  if (kind === 'startMachine') {
    const machine = defineMachine({ name: 'sizes', initial: () => ({}), commands: { add: (_, text: string) => text.length } });
    const replica = await startMachine(machine, { sid: 1, dataDir, peers: { 1: listen }, logger });
    await replica.ready();
    return { write: (text) => replica.submit('add', text), close: () => replica.close() };
  }
  if (kind === 'startServer') {
    const server = await startServer({ dataDir, autocreate: true, client: false, logger });
    await server.ready();
    return userOf(await Client.connect({ connector: inProcessConnector(() => server) }), server);
  }
  if (kind === 'joinEnsemble') return joinEnsemble(join).then(({ client, member }) => userOf(client, member));
  const place = await openEnsemble(kind === 'file' ? `file:${dataDir}` : { join }, { logger });
  return userOf(await place.connect(), place);
}

let user: User;
const commands: Readonly<Record<string, () => unknown>> = {
  fillPool() {
    execFileSync('mkfifo', [`${dataDir}.pipe`]);
    for (let n = 0; n < POOL_THREADS; n++) open(`${dataDir}.pipe`, 'r', () => {});
  },
  start: async () => (user = await start()),
  /** Writes enough for new segments and a snapshot. */
  async writeMuch() {
    for (let n = 0; n < 120; n++) await user.write('x'.repeat(n % 2 === 0 ? 10 : 400_000));
  },
  write: () => user.write('x'),
  tryWrite: () =>
    user.write('x').then(
      () => console.log('the write is acknowledged'),
      () => console.log('the write is refused'),
    ),
  beginWrite: () => void user.write('x').catch(() => {}),
  close: () => user.close(),
};
for await (const line of createInterface({ input: process.stdin })) {
  await commands[line]?.();
  console.log(`${line} done`);
}
