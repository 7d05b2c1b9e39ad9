// Tests what the build takes from other packages. The check `packages` reads the finished tarballs.
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { expect, test } from 'vitest';
import { sharedThread } from '../../scripts/embed-thread.mjs';

const { dependencies, peerDependencies } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));

test("the server's thread has no copy of a package that is installed with Quorate", async () => {
  const { inputs, outputs } = (await sharedThread()).metafile;
  const installed = Object.keys({ ...dependencies, ...peerDependencies });
  expect(Object.keys(inputs).filter((file) => installed.some((name) => file.includes(`node_modules/${name}/`)))).toEqual([]);
  const loaded = Object.values(outputs).flatMap(({ imports }) => imports.map(({ path }) => path).filter((path) => !isBuiltin(path)));
  // A thread in a bundle must borrow each library that it uses. It never reads key stores.
  expect(loaded.sort()).toEqual(['jks-js', 'node-forge', 'prom-client', 'ws']);
});
