/** Today's replicas beside those of the last release, and on the directories and znodes it left. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundle } from '../../harness/bundle.ts';
import { foundEnsemble, PROGRAM } from '../../harness/quorate.ts';
import { releasedProgram } from '../../harness/released.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import type { Setting } from './branches.ts';
import type { Ground } from './release/fleet.ts';
import { SCENARIOS } from './release/scenarios.ts';

const RELEASE = '192462b';

/** The number of scenarios that run at once. Each of them mostly waits. */
const AT_ONCE = 4;

export async function loadRelease(folder: string): Promise<Ground['released']> {
  const program = await releasedProgram(RELEASE, new URL('./release/library.ts', import.meta.url), join(folder, RELEASE));
  return await import(pathToFileURL(program).href);
}

export async function runBesideRelease(setting: Setting, released: Ground['released'], { isShort = false }): Promise<string> {
  const { folder, place } = setting;
  const own = place === 'join' ? await startServer(folder) : undefined;
  const hosts = (own ?? setting.servers)?.map(({ port }) => `127.0.0.1:${port}`).join();
  const chosen = SCENARIOS.filter(({ isEssential }) => isEssential || !isShort);
  const waiting = chosen.values();
  const failures: Error[] = [];
  const work = async (): Promise<void> => {
    for (const { name, run } of waiting) await run({ released, folder, hosts }).catch((cause) => failures.push(new Error(name, { cause })));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  await own?.[0]?.kill();
  if (failures.length > 0) throw new AggregateError(failures, `${place}, beside ${RELEASE}: ${failures.length} scenarios have failed`);
  return `beside ${RELEASE}: ${chosen.length} scenarios without a lost write or a false divergence`;
}

async function startServer(folder: string): Promise<readonly ServerProcess[]> {
  const program = await bundle(PROGRAM, { folder });
  const servers = await foundEnsemble({ program, folder: join(folder, 'server'), servers: 1, settings: [] });
  await Promise.all(servers.map((server) => server.start()));
  return servers;
}
