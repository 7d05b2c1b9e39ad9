/**
 * Each of three servers is cut off from the others once. A client that was connected there goes on
 * elsewhere: its session and its ephemeral survive. The test prints how long it had no answer.
 *
 * `MAKERS=apache,ours` measures Apache's servers first, to compare. They are not judged, because
 * their clients sometimes wait for half a minute, or lose the session.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { SeededRandom } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { chooseMixed, Ours, type Place, type Places, Theirs } from '../../harness/mixed-ensemble.ts';
import { until } from '../../harness/until.ts';
import { RelayNetwork } from '../../real/network/relays.ts';

const SIDS: readonly Sid[] = [1, 2, 3];
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-cut-off-'));
  const source = (name: string): string => join(import.meta.dirname, name);
  execFileSync('gcc', ['-DTHREADED', '-o', join(folder, 'c'), source('cut_off.c'), '-lzookeeper_mt']);
  const env = { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
  execFileSync('go', ['build', '-o', join(folder, 'go'), source('cut_off.go')], { env });
}, 180_000);
afterAll(() => rm(folder, { recursive: true }));

/** The ensemble as one of its servers sees it: the others are behind relays. */
async function seenBy(sid: Sid, places: Places, network: RelayNetwork): Promise<Places> {
  const servers = new Map<Sid, Place>();
  for (const [peer, place] of places.servers)
    servers.set(peer, peer === sid ? place : { ...(await network.before(peer, place, sid)), clientPort: place.clientPort });
  return { ...places, servers };
}

interface Ensemble {
  readonly network: RelayNetwork;
  readonly hosts: string;
  serves(sid: Sid): Promise<boolean>;
  stop(): Promise<void>;
}

async function start(maker: string): Promise<Ensemble> {
  const network = new RelayNetwork(new SeededRandom(1));
  const places = await chooseMixed(SIDS, [], []);
  const home = await mkdtemp(join(folder, 'servers-'));
  const servers = await Promise.all(
    SIDS.map(async (sid) => {
      const seen = await seenBy(sid, places, network);
      return maker === 'ours' ? new Ours(seen, sid) : new Theirs(seen, sid, home);
    }),
  );
  for (const server of servers) await (server instanceof Ours ? server.start() : server.launch());
  return {
    network,
    hosts: servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(),
    async serves(sid) {
      const server = servers[sid - 1] as Ours | Theirs;
      return server instanceof Ours ? server.server.status.serving : (await server.mode()) !== undefined;
    },
    async stop() {
      for (const server of servers) await server.stop();
      await network.close();
    },
  };
}

const makers = (process.env['MAKERS'] ?? 'ours').split(',');

test.each(makers.flatMap((maker) => ['c', 'go'].map((client) => [client, maker] as const)))(
  'the %s client keeps its session at servers of %s',
  { timeout: 300_000 },
  async (client, maker) => {
    const ensemble = await start(maker);
    let running: ChildProcess | undefined;
    try {
      for (const sid of SIDS) await until('all serve', () => ensemble.serves(sid));
      running = spawn(join(folder, client), [ensemble.hosts], { stdio: ['ignore', 'pipe', 'ignore'] });
      const failures: string[] = [];
      let changed = 0;
      createInterface({ input: running.stdout as NodeJS.ReadableStream }).on('line', (line) => {
        if (line.startsWith('changed ')) changed = Number(line.slice(8));
        else failures.push(line);
      });
      await until('the client has its ephemeral', () => changed > 0);
      const waitedMs: number[] = [];
      for (const sid of SIDS) {
        const cutAt = Date.now();
        for (const other of SIDS) if (other !== sid) await ensemble.network.cut(sid, other);
        await until('the client goes on', () => changed > cutAt || failures.length > 0);
        waitedMs.push((changed > cutAt ? changed : Date.now()) - cutAt);
        if (failures.length > 0) break;
        await ensemble.network.heal();
        for (const each of SIDS) await until('all serve again', () => ensemble.serves(each));
      }
      console.log(`${client} client, ${maker}: no answer for ${waitedMs.join(', ')} ms`, ...new Set(failures));
      if (maker === 'ours') expect(failures).toEqual([]);
    } finally {
      running?.kill();
      await ensemble.stop();
    }
  },
);
