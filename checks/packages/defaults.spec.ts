/** The tarball under common tools, with their default settings. */
import { describe, test } from 'vitest';
import { tryStoresInWebpack } from './bundlers.ts';
import { once, projectWith, WORK } from './installed.ts';
import { tryThreadedRunner } from './threaded-runners.ts';
import { tryWatcher } from './watchers.ts';

const tools = once(() => projectWith('defaults', { ava: '6', nodemon: '3', vitest: '5', webpack: '5' }));

// The bundler blocks this process, so nothing runs beside it.
test("stores work in a bundle of webpack's production mode", async () => tryStoresInWebpack(await tools(), WORK));

describe.concurrent('the tarball', () => {
  test('starts once for each save under nodemon', async () => tryWatcher(await tools(), { command: ['nodemon', 'service.mjs'] }));
  test.each(['AVA', 'Vitest'] as const)('runs durable servers in the threads of %s', async (name) =>
    tryThreadedRunner(await tools(), name),
  );
});
