/**
 * A service with `openCoordinator`, in real processes.
 *
 *     --only NAME   one of everywhere, pm2, cluster, watch, blocked, hand-over, deaths and
 *                   deaths-beside, which builds 0.3.0
 *     --short       runs everywhere, pm2 and a shorter block at the same time, and then deaths
 */
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../harness/bundle.ts';
import { command } from '../harness/command-line.ts';
import { tryBlocking } from './blocked.ts';
import { tryDeaths, tryDeathsBeside } from './deaths.ts';
import { tryEverywhere } from './everywhere.ts';
import type { Setting } from './fleet.ts';
import { tryHandOver } from './hand-over.ts';
import { tryCluster, tryPm2, tryWatch } from './process-managers.ts';

const SCENARIOS: Readonly<Record<string, (setting: Setting) => Promise<void>>> = {
  everywhere: tryEverywhere,
  pm2: tryPm2,
  cluster: tryCluster,
  watch: tryWatch,
  blocked: tryBlocking,
  'hand-over': tryHandOver,
  deaths: tryDeaths,
  'deaths-beside': tryDeathsBeside,
};

await command(async () => {
  const { only, short } = parseArgs({ options: { only: { type: 'string' }, short: { type: 'boolean', default: false } } }).values;
  if (only !== undefined && !Object.hasOwn(SCENARIOS, only))
    throw new RangeError(`--only must be one of ${Object.keys(SCENARIOS).join(', ')}, not "${only}"`);
  await inTemporaryFolder(async (folder) => {
    const setting = { folder, isShort: short, program: await bundle(new URL('./instance.ts', import.meta.url), { folder }) };
    if (short && only === undefined) {
      await Promise.all([tryEverywhere(setting), tryPm2(setting), tryBlocking(setting)]);
      await tryDeaths(setting);
    } else for (const [name, scenario] of Object.entries(SCENARIOS)) if (name === (only ?? name)) await scenario(setting);
  });
  return true;
});
