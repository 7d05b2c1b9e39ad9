/** The live memory of servers follows their data, and not the number of writes. */

import { connect } from '@quorate/connect';
import { type Client, Ensemble } from 'quorate';
import { expect, test } from 'vitest';
import { inTemporaryFolder } from '../../../checks/harness/bundle.ts';
import { liveBytes } from '../../../checks/harness/garbage.ts';
import { startServer } from '../src/index.js';

const MB = 1e6;
const VALUE = new Uint8Array(MB / 4);

/** Writes 100 MB to 3 MB of data, and returns the greatest growth of live memory. */
async function growthUnderWrites(client: Client): Promise<number> {
  const paths = Array.from({ length: 12 }, (_, index) => `/${index}`);
  await Promise.all(paths.map((path) => client.create(path, VALUE)));
  const before = liveBytes();
  let peak = before;
  for (let round = 1; round <= 33; round++) {
    await Promise.all(paths.map((path) => client.setData(path, VALUE)));
    if (round % 8 === 0) peak = Math.max(peak, liveBytes());
  }
  return peak - before;
}

test('an ensemble in memory keeps two short logs', async () => {
  await using ensemble = await Ensemble.start({ servers: 3, tickTimeMs: 1_000 });
  expect(await growthUnderWrites(await ensemble.connect())).toBeLessThan(70 * MB);
});

test('a durable server keeps only its newest writes', () =>
  inTemporaryFolder(async (dataDir) => {
    await using server = await startServer({ dataDir, autocreate: true, client: { host: '127.0.0.1', port: 0 } });
    await using client = await connect(server.clientAddress as string);
    expect(await growthUnderWrites(client)).toBeLessThan(30 * MB);
  }));
