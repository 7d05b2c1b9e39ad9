/**
 * Uses one directory of `file:` from both sides of a FUSE mount, which sockets do not cross. No
 * accepted task may be lost, whether the host runs, is frozen or is killed. NFS and 9p are tried
 * with a bare store.
 *
 *     --mount NAME  bindfs, mergerfs, cached (bindfs with long caches), nfs or 9p; each if absent
 *     --short       only cached, with one host that the other side cannot see
 */
import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { holderState } from '../../../packages/system/src/store/lock/holder-state.ts';
import { LockFiles } from '../../../packages/system/src/store/lock/lock-files.ts';
import { LockedDirectory } from '../../../packages/system/src/store/locked-directory.ts';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { chosen, command } from '../../harness/command-line.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { until, WAIT_MS } from '../../harness/until.ts';
import { Fleet, type Instance, type Launch, type Setting } from '../coordinator-processes/fleet.ts';
import type { Orders } from './adder.ts';
import { MOUNTS, type MountKind, mount } from './fuse.ts';
import { NETWORK_MOUNTS, type NetworkKind, tryNetworkMount } from './network.ts';

const REASON = /from the other side of a mount/;

/** The options of `unshare` for a process whose pid means nothing to the others. */
const CONTAINER = ['--user', '--map-root-user', '--pid', '--fork', '--kill-child'];

/** Two paths of one directory. The first host uses `here`. */
interface Sides {
  readonly here: string;
  readonly there: string;
}

interface Programs extends Setting {
  /** Runs the command, and returns its output. */
  quorate(...args: string[]): Promise<string>;
}

await command(async () => {
  const { values } = parseArgs({ options: { mount: { type: 'string', multiple: true }, short: { type: 'boolean', default: false } } });
  const kinds = chosen('mount', values.mount ?? (values.short ? ['cached'] : undefined), Object.keys({ ...MOUNTS, ...NETWORK_MOUNTS }));
  await inTemporaryFolder(async (folder) => {
    const [program, cli] = [await bundle(new URL('./adder.ts', import.meta.url), { folder }), await bundle(PROGRAM, { folder })];
    const quorate = async (...args: string[]): Promise<string> =>
      (await promisify(execFile)(process.execPath, [cli, ...args], { timeout: WAIT_MS })).stdout;
    for (const kind of kinds)
      if (kind in NETWORK_MOUNTS) await tryNetworkMount(kind as NetworkKind, folder);
      else await tryMount(kind as MountKind, { folder, program, isShort: values.short, quorate });
  });
  return true;
});

async function tryMount(kind: MountKind, programs: Programs): Promise<void> {
  const result = await mount(kind, join(programs.folder, kind));
  if (typeof result === 'string') return console.log(`${kind} was not tried, because this system cannot mount it: ${result}`);
  using mounted = result;
  const above = (name: string): Sides => ({ here: join(mounted.above, name), there: join(mounted.below, name) });
  const below = (name: string): Sides => ({ here: join(mounted.below, name), there: join(mounted.above, name) });
  const hasContainers = spawnSync('unshare', [...CONTAINER, 'true']).status === 0;
  if (!hasContainers) console.log('Containers were not tried, because unshare cannot make a pid namespace here.');
  await tryRelease(below('d'));
  await Promise.all([
    !programs.isShort && tryVisibleHost(programs, above('a')),
    !(programs.isShort && hasContainers) && tryHiddenHost(programs, below('b'), {}),
    hasContainers && tryHiddenHost(programs, above('c'), { through: ['unshare', ...CONTAINER] }),
  ]);
  console.log(`${kind}: the other side was refused while the host answered, took over when it did not, and no task was lost.`);
}

/** The cached socket of a holder that has let go must not pass for that of a silent one. */
async function tryRelease({ here, there }: Sides): Promise<void> {
  const holder = await LockedDirectory.open(here);
  const files = new LockFiles(there);
  assert(files.has('lock-1'));
  await holder.release();
  assert.equal(await holderState(files, 'lock-1'), 'dead');
}

/** The other side can see the host's process, so it never has to guess. */
async function tryVisibleHost(programs: Programs, { here, there }: Sides): Promise<void> {
  using fleet = new Fleet(programs);
  const { quorate } = programs;
  const [host, guest] = [await start(fleet, here), await start(fleet, here)];
  assert.match(await quorate('shell', `file:${here}`, 'ls', '/'), /quorate/);
  assert.match(await quorate('doctor', there), /in use +yes/);
  await quorate('backup', there, join(fleet.folder, 'backup'));
  await assert.rejects(promisify(execFile)(process.execPath, [fleet.program], { env: fleet.environment(`file:${there}`) }), REASON);
  const accepted = await host.order('accepted');
  process.kill(Number(host.pid), 'SIGSTOP');
  await assert.rejects(quorate('shell', `file:${there}`, 'ls', '/'), REASON);
  await host.end('SIGKILL');
  assert.equal(await guest.order('lost', accepted), 0);
  accepted.push(...(await guest.order('accepted')));
  await guest.end('SIGKILL');
  assert.equal(await (await start(fleet, there)).order('lost', accepted), 0);
}

/** Only the files tell of the host. Once it is frozen, it looks as it would after a reboot. */
async function tryHiddenHost(programs: Programs, { here, there }: Sides, launch: Launch): Promise<void> {
  using fleet = new Fleet(programs);
  const host = await start(fleet, here, launch);
  await assert.rejects(programs.quorate('shell', `file:${there}`, 'ls', '/'), REASON);
  assert.deepEqual(fleet.journal.all('complains'), []);
  const pid = Number(launch.through === undefined ? host.pid : readFileSync(`/proc/${host.pid}/task/${host.pid}/children`, 'utf8'));
  process.kill(pid, 'SIGSTOP');
  const next = await start(fleet, there);
  process.kill(pid, 'SIGCONT');
  await until('the first host is refused', () => fleet.journal.all('complains').some(({ message }) => REASON.test(message)));
  assert(
    fleet.journal.all('complains').every((entry) => entry.pid !== next.pid),
    'the first host has disturbed the next',
  );
  const accepted = [...(await host.order('accepted')), ...(await next.order('accepted'))];
  await next.end('SIGKILL');
  // The first side takes the directory back, and must not rely on what it has cached.
  assert.equal(await (await start(fleet, here)).order('lost', accepted), 0);
}

async function start(fleet: Fleet, directory: string, launch?: Launch): Promise<Instance<Orders>> {
  return (await fleet.start<Orders>([`file:${directory}`], { NODE_NO_WARNINGS: '1' }, launch))[0] as Instance<Orders>;
}
