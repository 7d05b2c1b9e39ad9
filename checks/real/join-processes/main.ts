/**
 * Deployments of a service, as real processes under load.
 *
 * Instances with `joinEnsemble` get rolling updates, with and without surge. Each old instance is
 * killed and loses its directory. No acknowledged write may be lost.
 *
 * Instances with `openCoordinator({ join })` are all replaced at once, restored from a backup, and
 * recreated without their directories. No time of a job may run twice, no two instances may hold
 * one thing, and no fencing token may fall.
 *
 *     --updates N     the number of rolling updates (30)
 *     --rounds N      the rounds with coordinators (4). In odd ones the old instances call
 *                     process.exit(), and in even ones they are killed
 *     --instances N   the size of the service; by default, one of three and one of five
 *     --upgrade       instead, upgrades joinEnsemble of the last release in two ways, then updates
 *     --beside        instead, updates coordinators from the last release and back, and vice versa
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command, whole } from '../../harness/command-line.ts';
import { NEWEST_RELEASE } from '../../harness/release-table.ts';
import { releasedProgram } from '../../harness/released.ts';
import { CoordinatorService } from './coordinator-service.ts';
import { MemberService } from './member-service.ts';

const MEMBER = new URL('./member-instance.ts', import.meta.url);
const COORDINATOR = new URL('./coordinator-instance.ts', import.meta.url);
const CLI = new URL('../../../packages/cli/src/bin.ts', import.meta.url);

interface Setting {
  readonly folder: string;
  readonly sizes: readonly number[];
  readonly updates: number;
  readonly rounds: number;
}

await command(() => {
  const { values } = parseArgs({
    options: {
      updates: { type: 'string', default: '30' },
      rounds: { type: 'string', default: '4' },
      instances: { type: 'string' },
      upgrade: { type: 'boolean', default: false },
      beside: { type: 'boolean', default: false },
    },
  });
  const [updates, rounds] = [whole('updates', values.updates, 0), whole('rounds', values.rounds, 0)];
  const sizes = values.instances === undefined ? [3, 5] : [whole('instances', values.instances, 3)];
  const parts: ((setting: Setting) => Promise<void>)[] = [];
  if (values.upgrade) parts.push((setting) => upgradeMembers(setting, NEWEST_RELEASE));
  if (values.beside) parts.push((setting) => mixCoordinators(setting, NEWEST_RELEASE));
  if (parts.length === 0) parts.push(...(updates > 0 ? [updateMembers] : []), ...(rounds > 0 ? [deployCoordinators] : []));
  if (parts.length === 0) throw new RangeError('--updates and --rounds cannot both be 0');
  return inTemporaryFolder(async (folder) => {
    for (const part of parts) await part({ folder, sizes, updates, rounds });
    return true;
  });
});

async function updateMembers({ folder, sizes, updates }: Setting): Promise<void> {
  const program = await bundle(MEMBER, { folder });
  for (const size of sizes) {
    const service = new MemberService(folder);
    await service.platform.startAll(program, size);
    for (let update = 0; update < updates; update++) await service.update(program, update % 2 === 0);
    await service.finish(`${size} instances, ${updates} rolling updates`);
  }
}

async function upgradeMembers({ folder, sizes, updates }: Setting, release: string): Promise<void> {
  const current = await bundle(MEMBER, { folder });
  const released = await releasedProgram(release, MEMBER, join(folder, `member-${release}`));
  for (const size of sizes) {
    const [upgraded, replaced] = [new MemberService(folder), new MemberService(folder)];
    await upgraded.platform.startAll(released, size);
    for (const old of [...upgraded.platform.pods]) {
      await upgraded.platform.stop([old], 'SIGTERM');
      await upgraded.platform.start(current, old.dataDir);
    }
    for (let update = 0; update < updates; update++) await upgraded.update(current, update % 2 === 0);
    await upgraded.finish(`${size} instances, upgraded from ${release} in place, ${updates} rolling updates`);
    await replaced.platform.startAll(released, size);
    await replaced.update(current, true, 'SIGTERM');
    await replaced.finish(`${size} instances of ${release}, replaced by a rolling update`);
  }
}

async function deployCoordinators({ folder, sizes, rounds }: Setting): Promise<void> {
  const [program, cli] = await Promise.all([bundle(COORDINATOR, { folder }), bundle(CLI, { folder })]);
  for (const size of sizes) {
    const service = new CoordinatorService(folder, size);
    await service.found(program);
    for (let round = 1; round <= rounds; round++) {
      await service.replaceAll(program, round % 2 === 1 ? 'SIGTERM' : 'SIGKILL');
      await service.judge(`${size} coordinators, replaced at once with ${round % 2 === 1 ? 'process.exit()' : 'SIGKILL'}`);
      await service.restore(program, cli);
      await service.judge(`${size} coordinators, restored`);
      await service.recreate(program);
      await service.judge(`${size} coordinators, recreated`);
    }
    await service.end();
  }
}

async function mixCoordinators({ folder, sizes }: Setting, release: string): Promise<void> {
  const current = { name: 'this version', program: await bundle(COORDINATOR, { folder }) };
  const released = { name: release, program: await releasedProgram(release, COORDINATOR, join(folder, release)) };
  for (const size of sizes) {
    for (const founder of [released, current]) {
      const other = founder === current ? released : current;
      const service = new CoordinatorService(folder, size);
      await service.found(founder.program);
      await service.judge(`${size} coordinators, founded by ${founder.name}`);
      for (const keepsDirectories of [false, true]) {
        for (const { name, program } of [other, founder]) {
          await service.update(program, keepsDirectories);
          await service.judge(`  updated to ${name}, ${keepsDirectories ? 'in place' : 'with new directories'}`);
        }
      }
      await service.end();
    }
  }
}
