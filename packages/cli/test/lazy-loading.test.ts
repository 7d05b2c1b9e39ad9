import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { expect, test } from 'vitest';

test('the command loads HTTP and third-party libraries only on demand', async () => {
  const { metafile } = await build({
    absWorkingDir: fileURLToPath(new URL('..', import.meta.url)),
    entryPoints: ['src/bin.ts'],
    bundle: true,
    platform: 'node',
    format: 'esm',
    conditions: ['@quorate/source'],
    metafile: true,
    write: false,
  });
  const loaded = new Set(['src/bin.ts']);
  for (const file of loaded)
    for (const { path, kind } of metafile.inputs[file]?.imports ?? [])
      if (kind !== 'dynamic-import' && !file.endsWith('libraries.cjs')) loaded.add(path);
  expect(loaded).toContain('node:net');
  expect(
    [...loaded].filter((path) => /^node:https?$|\/(ws|prom-client|node-forge|jks-js)\/|admin-port|prom-client|websocket-stream/.test(path)),
  ).toEqual([]);
});
