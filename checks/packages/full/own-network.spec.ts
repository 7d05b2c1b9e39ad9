import { expect, test } from 'vitest';
import { project } from '../installed.ts';
import { loadOwnNetwork } from '../own-network.ts';

const NETWORKS = ['threads', 'NATS'] as const;

test.each(NETWORKS)('servers over %s lose no write in 20 kills', async (network) => {
  await loadOwnNetwork(await project(), network, { kills: 20, writesMin: 0 });
});

test('100,000 small writes need at most twice the memory of TCP', async () => {
  const [folder, load] = [await project(), { kills: 0, writesMin: 100_000 }];
  const tcp = await loadOwnNetwork(folder, 'TCP', load);
  for (const network of NETWORKS) expect((await loadOwnNetwork(folder, network, load)).peakBytes).toBeLessThanOrEqual(2 * tcp.peakBytes);
});
