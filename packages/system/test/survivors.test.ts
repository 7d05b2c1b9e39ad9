/** Members of a dynamic ensemble that have abandoned the other voters together. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addressOf, ChangingEnsemble } from '../../../checks/harness/changing-ensemble.ts';
import type { ServerAddress, ServerConfig } from '../src/index.js';

/** Lets servers 1 and 2 of four abandon all but the first `count`. They never meet meanwhile. */
async function survivors(count: number) {
  const ensemble = new ChangingEnsemble();
  const all = [await addressOf(1), await addressOf(2), await addressOf(3), await addressOf(4)] as const;
  const [one, two] = all;
  async function serve(servers: readonly ServerAddress[], config: ServerConfig = {}): Promise<void> {
    await Promise.all(servers.map(async (own) => (await ensemble.start(own, [], { servers, ...config })).ready()));
  }
  /** Opens the store of a server, and returns the reason if it is refused. */
  async function refusalOf(own: ServerAddress, config: ServerConfig = {}): Promise<string> {
    const server = await ensemble.start(own, [], config);
    await server.storeOpened.catch(() => server.ended);
    await server.close();
    return (await server.ended)?.message ?? '';
  }
  await serve(all);
  await ensemble.change(all);
  await ensemble.stopAll();
  for (const own of [one, two]) expect(await refusalOf(own, { servers: all.slice(0, count), abandonVoters: true })).toBe('');
  return { ensemble, one, two, serve, refusalOf };
}

test('a survivor starts without a majority of the survivors only if it abandons them too', async () => {
  const { ensemble, one, two, serve, refusalOf } = await survivors(2);
  for (const own of [one, two]) expect(await refusalOf(own)).toMatch(/go on with the voters 1, 2, but .* --abandon-voters/);
  await serve([one], { abandonVoters: true });
  await ensemble.stopAll();
  expect(await refusalOf(one)).toBe('');
});

test('a majority of the survivors goes on, and forgets them once a configuration is recorded', async () => {
  const { ensemble, one, two, serve, refusalOf } = await survivors(3);
  const note = join(ensemble.dataDir(1), 'former-voters');
  await serve([one, two]);
  await ensemble.change([one, two]);
  await ensemble.stopAll();
  expect(existsSync(note)).toBe(true);
  expect(await refusalOf(one)).toBe('');
  expect(existsSync(note)).toBe(false);
});

test('survivors that have founded a static ensemble can shrink it', async () => {
  const { ensemble, one, two, serve, refusalOf } = await survivors(2);
  await serve([one, two], { reconfigEnabled: false });
  await ensemble.stopAll();
  expect(await refusalOf(one, { reconfigEnabled: false })).toBe('');
});
