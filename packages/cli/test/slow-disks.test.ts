/** An operator's view of real servers and replicas while one of their stores hangs. */
import { PassThrough, Readable } from 'node:stream';
import { type RunningServer, startServer } from '@quorate/node';
import { expect, test, vi } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { hangingStores } from '../../../checks/harness/hanging-stores.ts';
import { fetched } from '../../../checks/harness/http.ts';
import { bank, MachineSite, QUIET } from '../../../checks/harness/machine-site.ts';
import { main } from '../src/index.js';

const WAIT = { timeout: 20_000, interval: 100 };

async function run(...args: string[]): Promise<{ code: number; out: string }> {
  const stdout = new PassThrough({ encoding: 'utf8' });
  const code = await main(args, { stdin: Readable.from([]), stdout, stderr: stdout, stop: new AbortController().signal });
  return { code, out: String(stdout.read() ?? '') };
}

test('the log, /ready, may-stop, the metrics and the doctor name a disk that hangs, until it is sound', async () => {
  await using site = new MachineSite();
  using stores = hangingStores();
  const ports = await freePorts(6);
  const servers = [1, 2, 3].map((sid) => ({
    sid,
    host: '127.0.0.1',
    quorumPort: ports[sid - 1] as number,
    electionPort: ports[sid + 2] as number,
  }));
  const warnings: string[] = [];
  const start = (sid: number): Promise<RunningServer> => {
    const log = { ...QUIET, warn: (_: object, message: string) => warnings.push(`${sid}: ${message}`) };
    const port = { port: 0 };
    return startServer({
      sid,
      servers,
      logger: log,
      dataDir: site.path(sid),
      tickTimeMs: 500,
      syncLimit: 40,
      client: port,
      admin: port,
      metrics: port,
    });
  };
  await using sick = await start(1);
  await using sound = await start(2);
  await using third = await start(3);
  await Promise.all([sick, sound, third].map((server) => server.ready()));
  const hosts = [sick, sound, third].map(({ clientAddress }) => clientAddress).join();

  stores.hang(0);
  await run('shell', `${sound.clientAddress}`, 'create', '/a');
  await vi.waitFor(() => expect(sick.status).toMatchObject({ serving: false, sick: true }), WAIT);
  await vi.waitFor(() => expect(warnings.join('\n')).toMatch('2: server 1 has a disk that is slow or hangs'), WAIT);
  expect(warnings.join('\n')).toMatch(/1: the disk is slow: a write to the log has taken .* serves no clients/);
  expect(await fetched(`http://${sick.adminAddress}/ready`)).toMatchObject({ status: 503, text: expect.stringContaining('disk is slow') });
  expect(await run('may-stop', `${sound.adminAddress}`)).toEqual({ code: 1, out: expect.stringContaining('server 1 has a disk') });
  expect(await run('may-stop', `${sick.adminAddress}`, '--wait', '10')).toMatchObject({ code: 0 });
  expect((await fetched(`http://${sound.metricsAddress}/metrics`)).text).toMatch('disk_slow{key="1"} 1');
  expect((await fetched(`http://${sick.metricsAddress}/metrics`)).text).toMatch(/disk_stall_time\{operation="write"\} [1-9].*disk_sick 1/s);
  expect(await run('doctor', hosts)).toEqual({ code: 1, out: expect.stringMatching(/may fail +0.*verdict: SLOW DISK\n.*server 1/s) });

  stores.heal();
  await sick.ready();
  expect(await run('may-stop', `${sound.adminAddress}`, '--wait', '20')).toMatchObject({ code: 0 });
});

test('the replicas of a machine go on beside a leader whose disk hangs, which says why it waits', async () => {
  await using site = new MachineSite();
  using stores = hangingStores();
  const warnings: string[] = [];
  const log = { ...QUIET, warn: (_: object, message: string) => warnings.push(message) };
  const replicas = [];
  for (const options of await site.group(1, 2, 3)) replicas.push(await site.start(bank, { ...options, logger: log }));
  await Promise.all(replicas.map((replica) => replica.ready()));
  const at = replicas.findIndex(({ status }) => status.leader === status.sid);
  const [sick, sound] = [replicas[at], replicas[(at + 1) % 3]];

  stores.hang(at);
  await sound?.submit('deposit');
  expect(await sound?.read(({ balance }) => balance)).toBe(1);
  await vi.waitFor(
    () => expect(sick?.status).toMatchObject({ connected: false, waitingFor: expect.stringContaining('disk is slow') }),
    WAIT,
  );
  expect(warnings.join('\n')).toMatch(`replica ${at + 1} of bank reports that the disk is slow`);
  expect(await sound?.submit('deposit')).toBe(2);

  stores.heal();
  expect(await sick?.submit('deposit')).toBe(3);
});
