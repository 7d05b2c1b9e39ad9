import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { expect, onTestFinished, test } from 'vitest';
import { bindContext } from '../src/internal.js';

test('the root context has nothing of the request that has loaded the module', async () => {
  const tenant = new AsyncLocalStorage<string>();
  const url = new URL('../src/platform/async-context.ts?late', import.meta.url).href;
  const seen: unknown[] = [];
  await tenant.run('acme', async () => {
    const { inRootContext } = await import(url);
    inRootContext(() => seen.push(tenant.getStore()));
    seen.push(tenant.getStore());
  });
  expect(seen).toEqual([undefined, 'acme']);
});

test('a bound callback tells finders of open handles that it keeps no process alive', () => {
  const resources: { hasRef?(): boolean }[] = [];
  const hook = createHook({ init: (_id, type, _trigger, resource) => void (type === 'Quorate' && resources.push(resource)) }).enable();
  onTestFinished(() => void hook.disable());
  bindContext(() => {})();
  expect(resources.map((resource) => resource.hasRef?.())).toEqual([false, false]);
});
