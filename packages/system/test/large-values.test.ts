/** The way of a large value from a client's socket to the disks of three servers. */
import { randomBytes } from 'node:crypto';
import { type Runtime, realClock, runtimeOf } from '@quorate/ports/internal';
import { expect, onTestFinished, test, vi } from 'vitest';
import { addressOf, ChangingEnsemble, clientOf } from '../../../checks/harness/changing-ensemble.ts';
import { bytesCopiedDuring } from '../../../checks/harness/copied-bytes.ts';
import { until } from '../../../checks/harness/peer-world.ts';
import type { RunningServer } from '../src/index.js';

const VALUE_BYTES = 100_000;
/** These writes are too few for a snapshot. */
const WRITES = 16;

/** The copies of a value. Those of the kernel, and that for a disk thread, are not counted. */
const COPIES = {
  client: ['argument', 'frame'],
  leader: ['frame', 'txn', 'record', 'tree'],
  follower: ['queue', 'packet', 'record', 'tree'],
};

/** Each server sums a value for its log and for its digest, and the leader for its prediction. */
const CHECKSUMS = 3 * 2 + 1;

test('each server copies a large value four times, and has it after a restart', async () => {
  const nativeCrc32 = vi.spyOn(runtimeOf(realClock) as Required<Runtime>, 'nativeCrc32');
  onTestFinished(() => nativeCrc32.mockRestore());
  const ensemble = new ChangingEnsemble();
  const addresses = [await addressOf(1), await addressOf(2), await addressOf(3)];
  const startAll = async (): Promise<RunningServer[]> => {
    const started = await Promise.all(addresses.map((own, index) => ensemble.start(own, addresses.toSpliced(index, 1))));
    await until(() => started.every(({ status }) => status.serving) && started.some(leadsAll));
    return started;
  };
  const servers = await startAll();
  const clients = await Promise.all(servers.map(clientOf));
  const writer = await clientOf(servers.find(leadsAll) as RunningServer);
  const values = Array.from({ length: WRITES }, (_, index) => randomBytes(VALUE_BYTES - index));

  const copied = await bytesCopiedDuring(async () => {
    for (const [index, value] of values.entries()) await writer.create(`/${index}`, value);
    for (const client of clients) await client.sync('/');
  });
  expect(copied / WRITES / VALUE_BYTES).toBeLessThan(COPIES.client.length + COPIES.leader.length + 2 * COPIES.follower.length + 0.5);
  expect(nativeCrc32.mock.calls.length).toBe(CHECKSUMS * WRITES);

  await Promise.all([writer, ...clients].map((client) => client.close()));
  await ensemble.stopAll();
  for (const client of await Promise.all((await startAll()).map(clientOf)))
    for (const [index, value] of values.entries()) expect(value.equals((await client.getData(`/${index}`)).data as Uint8Array)).toBe(true);
});

function leadsAll({ readyServers }: RunningServer): boolean {
  return readyServers.length === 3;
}
