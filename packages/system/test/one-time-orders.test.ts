/** `abandonVoters` acts once, and an only voter remembers whether it was meant to be alone. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { StoredImage } from '@quorate/server';
import { expect, test } from 'vitest';
import { addressOf, ChangingEnsemble } from '../../../checks/harness/changing-ensemble.ts';
import type { ServerConfig } from '../src/index.js';
import { checkSplit } from '../src/server/store/split-guard.js';

const ABANDON = { abandonVoters: true };

/** Returns a stopped ensemble of three. Server 1 has founded it, and had these options. */
async function grown(config: ServerConfig) {
  const ensemble = new ChangingEnsemble();
  const all = [await addressOf(1), await addressOf(2), await addressOf(3)] as const;
  const [one, ...others] = all;
  await (await ensemble.start(one, [], config)).ready();
  await Promise.all(others.map(async (own) => (await ensemble.start({ ...own, observer: true }, [one])).ready()));
  await ensemble.change(all);
  await ensemble.stopAll();
  /** Starts server 1, and returns the voters that it goes on with. */
  async function votersAfter(given: ServerConfig): Promise<readonly number[]> {
    const server = await ensemble.start(one, [], given);
    await server.storeOpened;
    await expect.poll(() => server.config.version > 0 || server.status.serving, { timeout: 10_000 }).toBe(true);
    await server.close();
    return server.config.voters;
  }
  return { ensemble, all, votersAfter, note: join(ensemble.dataDir(1), 'abandon-voters-spent') };
}

test('an option that stays does not abandon later voters, until its note is deleted', async () => {
  const { ensemble, votersAfter, note } = await grown(ABANDON);
  for (let starts = 0; starts < 2; starts++) expect(await votersAfter(ABANDON)).toEqual([1, 2, 3]);
  expect(ensemble.warnings.join()).toContain(`is ignored: remove it. Only if voters are lost for ever again, delete ${note}`);
  rmSync(note);
  expect(await votersAfter(ABANDON)).toEqual([1]);
});

test('it acts again after a start without it', async () => {
  const { votersAfter } = await grown(ABANDON);
  expect(await votersAfter({})).toEqual([1, 2, 3]);
  expect(await votersAfter(ABANDON)).toEqual([1]);
});

test('it acts again with other voters', async () => {
  const { ensemble, all, votersAfter } = await grown({});
  expect(await votersAfter({ ...ABANDON, servers: all })).toEqual([1, 2, 3]);
  expect(await votersAfter(ABANDON)).toEqual([1]);
  expect(ensemble.warnings.join()).not.toContain('is ignored');
});

test('a survivor goes on when the abandoned voters call, also after a restart', async () => {
  const { ensemble, all, votersAfter } = await grown({});
  await votersAfter(ABANDON);
  const survivor = await ensemble.start(all[0]);
  await survivor.ready();
  for (const own of all.slice(1)) await ensemble.start(own);
  await expect.poll(() => ensemble.warnings.join(), { timeout: 20_000 }).toContain('another ensemble that lists this server');
  await survivor.close();
  expect(await survivor.ended).toBeUndefined();
});

test.each([
  [255, false],
  [256, true],
])('a store without a note, in epoch %i, may have abandoned voters: %s', async (acceptedEpoch, goesOn) => {
  const image: StoredImage = { acceptedEpoch, currentEpoch: acceptedEpoch, snapshot: undefined, runs: [], mark: { ensembleId: 'shop' } };
  expect(await checkSplit(image, { dataDir: new ChangingEnsemble().dataDir('') })).toBe(goesOn);
});
