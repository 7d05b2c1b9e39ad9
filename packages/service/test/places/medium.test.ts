import { Ensemble, type EnsembleMedium } from 'quorate';
import { expect, test, vi } from 'vitest';
import { DirectMedium } from '../../../../checks/harness/direct-medium.ts';
import { sharedCoordinator } from '../../src/index.js';

test("a coordinator on a medium logs the medium's errors, is shared by that medium, and stops listening at its end", async () => {
  const bus = new DirectMedium();
  await using _ensemble = await Ensemble.start({ servers: 1, medium: bus });
  const medium: EnsembleMedium = {
    send: bus.send,
    listen: vi.fn<EnsembleMedium['listen']>(bus.listen).mockRejectedValueOnce(new Error('ECONNREFUSED')),
  };
  const logger = { info() {}, warn: vi.fn(), error() {} };
  const coordinator = await sharedCoordinator({ medium, servers: [1] }, { logger });
  expect(await sharedCoordinator({ medium, servers: [1] })).toBe(coordinator);
  expect(await coordinator.locks.request('a', () => 'held')).toBe('held');
  await coordinator.close();
  expect(logger.warn).toHaveBeenCalledWith({ err: expect.any(Error) }, expect.stringContaining('tried again: Error: ECONNREFUSED'));
  expect([...bus.listeners.keys()]).toEqual(['peers.1', 'clients.1']);
});
