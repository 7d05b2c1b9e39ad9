/** Today's replicas beside those of earlier releases, and on the data that those have left. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundle } from '../../harness/bundle.ts';
import { foundEnsemble, PROGRAM } from '../../harness/quorate.ts';
import { releasedProgram } from '../../harness/released.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import type { Setting } from './branches.ts';
import type { Ground } from './release/fleet.ts';
import { type Scenario, scenariosFor } from './release/scenarios.ts';

interface Loaded {
  readonly release: string;
  readonly released: Ground['released'];
  readonly scenarios: readonly Scenario[];
}

/** The number of scenarios that run at once. Each of them mostly waits. */
const AT_ONCE = 4;

export async function loadRelease(release: string, folder: string): Promise<Loaded> {
  const program = await releasedProgram(release, new URL('./release/library.ts', import.meta.url), join(folder, release));
  return { release, scenarios: scenariosFor(release), released: await import(pathToFileURL(program).href) };
}

export async function runBesideRelease(setting: Setting, { release, released, scenarios }: Loaded, { isShort = false }): Promise<string> {
  const { folder, place } = setting;
  const own = place === 'join' ? await startServer(join(folder, release)) : undefined;
  const hosts = (own ?? setting.servers)?.map(({ port }) => `127.0.0.1:${port}`).join();
  const chosen = scenarios.filter(({ isEssential }) => isEssential || !isShort);
  const waiting = chosen.values();
  const failures: Error[] = [];
  const work = async (): Promise<void> => {
    for (const { name, run } of waiting)
      await run({ release, released, folder, hosts }).catch((cause) => failures.push(new Error(name, { cause })));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  await own?.[0]?.kill();
  if (failures.length > 0) throw new AggregateError(failures, `${place}, beside ${release}: ${failures.length} scenarios have failed`);
  return `beside ${release}: ${chosen.length} scenarios without a lost write or a false divergence`;
}

async function startServer(folder: string): Promise<readonly ServerProcess[]> {
  const program = await bundle(PROGRAM, { folder });
  const servers = await foundEnsemble({ program, folder: join(folder, 'server'), servers: 1, settings: [] });
  await Promise.all(servers.map((server) => server.start()));
  return servers;
}
