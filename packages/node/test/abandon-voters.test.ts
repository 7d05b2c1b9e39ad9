/** The warnings of a server about `abandonVoters`. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addressOf, ChangingEnsemble } from '../../../checks/harness/changing-ensemble.ts';
import { expectWarnings } from '../../../checks/harness/warnings.ts';
import { examineDataDirectory, type ServerConfig } from '../src/index.js';

const LEAVES = /founds a new ensemble with the voters 1.* are lost.* cannot check/;
const LISTS_ALL = /no effect, because zoo.cfg.* lists all voters that the store knows: 1, 2, 3/;

async function stoppedTrio(kind: string) {
  const ensemble = new ChangingEnsemble({ reconfigEnabled: kind === 'recorded' });
  const all = [await addressOf(1), await addressOf(2), await addressOf(3)] as const;
  await Promise.all(all.map(async (own) => (await ensemble.start(own, [], { servers: all })).ready()));
  if (kind === 'recorded') await ensemble.change(all);
  await ensemble.stopAll();
  const directory = ensemble.dataDir(1);
  const ensembleId = async () => (await examineDataDirectory({ directory })).state?.ensembleId;
  async function abandon(listed: number, config: ServerConfig = {}) {
    const before = await ensembleId();
    const server = await ensemble.start(all[0], [], { servers: all.slice(0, listed), abandonVoters: true, ...config });
    await server.storeOpened;
    if (listed === 1) await server.ready();
    await server.close();
    return { said: ensemble.warnings.filter((line) => line.includes('--abandon-voters')), leaves: before !== (await ensembleId()) };
  }
  return { directory, abandon };
}

test.each([
  ['static', 3, LISTS_ALL, false],
  ['static', 2, /the voters 1, 2 can continue the old one/, false],
  ['static', 1, LEAVES, true],
  ['recorded', 3, LISTS_ALL, false],
  ['recorded', 2, LEAVES, true],
  ['recorded', 1, LEAVES, true],
])('a member of a %s ensemble that lists %i of 3 voters says what it does', async (kind, listed, text, leaves) => {
  const { abandon } = await stoppedTrio(kind);
  expect(await abandon(listed)).toEqual({ said: [expect.stringMatching(text)], leaves });
});

test('a member that abandons one voter, and then the other, is warned both times', async () => {
  const { abandon } = await stoppedTrio('recorded');
  await abandon(2);
  expect((await abandon(1)).said).toEqual([expect.stringMatching(LEAVES), expect.stringMatching(LEAVES)]);
});

test('a damaged or empty store abandons nobody, and says so even without a logger', async () => {
  expectWarnings('no effect, because the store is empty');
  const { directory, abandon } = await stoppedTrio('static');
  for (const name of ['manifest-a', 'manifest-b']) rmSync(join(directory, name));
  expect((await abandon(2)).said).toEqual([expect.stringContaining('no effect, because the store is damaged')]);
  await abandon(2, { logger: undefined, dataDir: `${directory}-new` });
});

test('a static voter that drops the other half of the voters warns at that start only', async () => {
  const ensemble = new ChangingEnsemble({ reconfigEnabled: false });
  const all = [await addressOf(1), await addressOf(2), await addressOf(3)];
  const counts: number[] = [];
  for (const listed of [3, 2, 1, 1]) {
    const servers = all.slice(0, listed);
    await Promise.all(servers.map(async (own) => (await ensemble.start(own, [], { servers })).ready()));
    await ensemble.stopAll();
    counts.push(ensemble.warnings.splice(0).filter((line) => line.includes('If a dropped voter does the same')).length);
  }
  expect(counts).toEqual([0, 0, 1, 0]);
});

test('a survivor warns if the abandoned voters come back', async () => {
  const ensemble = new ChangingEnsemble();
  const all = [await addressOf(1), await addressOf(2), await addressOf(3)] as const;
  await Promise.all(all.map(async (own) => (await ensemble.start(own, [], { servers: all })).ready()));
  await ensemble.change(all);
  await ensemble.stopAll();
  await (await ensemble.start(all[2], [], { abandonVoters: true })).ready();
  await Promise.all(all.slice(0, 2).map(async (own) => (await ensemble.start(own)).ready()));
  await expect.poll(() => ensemble.warnings.join('\n'), { timeout: 20_000 }).toMatch(/another ensemble that lists this server.*"sid":3/);
});
