/**
 * A sick disk under each of three instances in turn, so that the leader gets one too. With
 * `{ join }` all three must go on. The callers of a sick replica of a machine have no other one.
 */
import { join } from 'node:path';
import { freePorts } from '../../harness/free-ports.ts';
import { Remote } from '../../harness/remote.ts';
import type { Instance } from './instance.ts';
import { runTrial, type Setting } from './trial.ts';

const CALLS = { join: ['write', 'read', 'lock'], machine: ['write', 'read'] } as const;

export async function tryInstances(setting: Setting, kind: keyof typeof CALLS): Promise<boolean> {
  const { programs, disks, folder } = setting;
  const peers = Object.fromEntries((await freePorts(3)).map((port, index) => [index + 1, `127.0.0.1:${port}`]));
  const instances = [1, 2, 3].map((sid) => ({ sid, remote: new Remote<Instance>(programs.instance, disks.env) }));
  try {
    await Promise.all(instances.map(({ sid, remote }) => remote.call(kind, { sid, peers, dataDir: join(folder, String(sid)) })));
    for (const sick of instances) {
      const served = instances.filter((instance) => kind === 'join' || instance !== sick);
      if (kind === 'join') for (const { sid, remote } of served) await remote.call('hold', `held by ${sid} beside ${sick.sid}`);
      const calls = served.flatMap(({ sid, remote }) => CALLS[kind].map((call) => [`${call} at ${sid}`, () => remote.call(call)] as const));
      const hasPassed = await runTrial(setting, {
        sick: { sid: sick.sid, pid: sick.remote.pid },
        calls: Object.fromEntries(calls),
        callSick: () => sick.remote.call(kind === 'join' ? 'ready' : 'write'),
        losses: async () => (await Promise.all(served.map(({ remote }) => remote.call('losses')))).flat(),
      });
      if (!hasPassed) return false;
    }
    return true;
  } finally {
    await Promise.all(instances.map(({ remote }) => remote.kill()));
  }
}
