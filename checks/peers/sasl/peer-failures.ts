/** Two of our servers with Kerberos between them. Each fault must be named where it is known. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type PeerSasl, type RunningServer, startServer } from '@quorate/node';
import { choosePlaces } from '../../harness/server-process.ts';
import { until } from '../../harness/until.ts';
import type { Stage } from './part.ts';

export async function peerFailures({ kdc, folder, scene }: Stage): Promise<void> {
  const keytab = kdc.keytab('peers', 'peer/127.0.0.1', 'peer/elsewhere', 'operator', 'HTTP/127.0.0.1');
  const key = { mechanism: 'GSSAPI', principal: 'peer/127.0.0.1', keytab } as const;
  const good: PeerSasl = { accept: { mechanism: 'GSSAPI', keytab }, login: key, servicePrincipal: 'peer/_HOST' };

  /** Starts a good server 1, and a server 2 with other settings. `watch` gets their log. */
  async function pair(second: Partial<PeerSasl>, watch: (log: string[], servers: RunningServer[]) => Promise<unknown>): Promise<void> {
    const places = await choosePlaces(2, folder);
    const servers = places.map(({ sid, host, quorumPort, electionPort }) => ({ sid, host, quorumPort, electionPort }));
    const [lines, running]: [string[], RunningServer[]] = [[], []];
    try {
      for (const { sid } of servers) {
        const log = { info() {}, error() {}, warn: (_: object, message: string) => lines.push(`${sid}: ${message}`) };
        running.push(
          await startServer({ sid, servers, memory: true, client: false, log, peerSasl: { ...good, ...(sid === 2 && second) } }),
        );
      }
      await watch(lines, running);
    } finally {
      for (const server of running) await server.close();
    }
  }

  const bothSay = (log: readonly string[], own: RegExp, other: RegExp): Promise<void> =>
    until(`the servers log ${own} and ${other}`, () =>
      [own, other].every((cause, at) => log.some((line) => line.startsWith(`${2 - at}: `) && cause.test(line))),
    ).catch((cause) => Promise.reject(new Error(`they have logged:\n${log.join('\n')}`, { cause })));
  const fails = (second: Partial<PeerSasl>, own: RegExp, other = own): Promise<void> =>
    pair(second, async (log, running) => {
      await bothSay(log, own, other);
      assert.ok(running.every(({ status }) => !status.serving));
    });

  await scene('the principal of a user', () => fails({ login: { ...key, principal: 'operator' } }, /must have the form service\/host/));
  await scene('the principal of another host', () => fails({ login: { ...key, principal: 'peer/elsewhere' } }, /in no server.N line/));
  await scene('a ticket for another service in the keytab', () =>
    fails({ accept: key, servicePrincipal: 'HTTP/_HOST' }, /cannot log in/, /at the service peer is refused: The ticket isn't for us/),
  );
  await scene('an unknown principal', () =>
    fails({ accept: key, servicePrincipal: 'nobody/_HOST' }, /not found in Kerberos database/, /no ticket/),
  );
  await scene('another mechanism', () =>
    fails({ login: { mechanism: 'DIGEST-MD5', username: 'zk', password: 'x' } }, /another mechanism/, /it may use DIGEST-MD5/),
  );
  await scene('a missing keytab', () =>
    assert.rejects(
      pair({ login: { ...key, keytab: join(folder, 'none') } }, async () => {}),
      /cannot work: the keytab .*none cannot be read/,
    ),
  );
  await scene('a KDC that is away, and returns', async () => {
    await kdc.stop();
    await pair({}, async (log, running) => {
      await bothSay(log, /Cannot contact any KDC/, /no ticket/).finally(() => kdc.resume());
      await until('both serve', () => running.every(({ status }) => status.serving));
    });
  });
}
