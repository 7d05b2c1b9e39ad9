import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Ensemble, READ_ACL_UNSAFE } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Coordinator, openCoordinator, sharedCoordinator } from '../../src/index.js';

const changeReaders = { '/quorate': READ_ACL_UNSAFE };

/** Returns the first path of a listing, or the code of the refusal. */
function listed(coordinator: Coordinator): Promise<unknown> {
  return new Promise((resolve) =>
    coordinator.forEachSession(async ({ client, signal }) => {
      const items = client.changes('/quorate', { signal })[Symbol.asyncIterator]();
      resolve(
        await items.next().then(
          ({ value }) => value.changes[0].path,
          (error) => error.code,
        ),
      );
    }),
  );
}

test("a coordinator's clients read changes once it has given the grant", async () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-changes-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await using plain = await openCoordinator(`file:${directory}`);
  expect(await listed(plain)).toBe('NO_AUTH');
  await using granting = await openCoordinator(`file:${directory}`, { changeReaders });
  expect(await listed(granting)).toBe('/quorate');
});

test('servers that run already refuse the options, and a shared coordinator says that it keeps its first ones', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  await expect(openCoordinator(ensemble, { historyBytesMin: 1 })).rejects.toThrow('give them to each server instead');
  const logger = { info() {}, warn: vi.fn(), error() {} };
  await using _first = await sharedCoordinator('memory', { logger });
  await sharedCoordinator('memory', { changeReaders, historyBytesMin: 1 });
  expect(logger.warn.mock.calls.map(([{ option }]) => option)).toEqual(['changeReaders', 'historyBytesMin']);
});
