/** Uses a coordinator from the tarball with the tools of a developer. */
import { join } from 'node:path';
import { test as base } from '../harness/fixtures.ts';
import { install, packInto } from '../packages/project.ts';
import { tryDeno } from './deno.ts';
import { tryFakeTimers } from './fake-timers.ts';
import { tryPathLengths } from './path-lengths.ts';
import { tryNext, tryVite } from './reloading.ts';

Object.assign(process.env, { NEXT_TELEMETRY_DISABLED: '1', DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1', NO_COLOR: '1' });
delete process.env.QUORATE;
// The tools must not believe that they run in a test.
for (const name of Object.keys(process.env)) if (/^(NODE_ENV|TEST|VITEST.*)$/.test(name)) delete process.env[name];

const test = base.extend('tarball', { scope: 'file' }, ({ sharedFolder }) => packInto(sharedFolder));

const NEXT = { next: '16', react: '19', 'react-dom': '19', tailwindcss: '4', '@tailwindcss/postcss': '4' };

test.for([
  ["the manual's app for Next.js keeps one coordinator across saves", tryNext, NEXT],
  ["the manual's app for Vite keeps one coordinator across saves", tryVite, { vite: '8' }],
  ['the fake timers of Jest and Vitest hang nothing', tryFakeTimers, { jest: '30', vitest: '5' }],
  ['paths of many lengths work on Node, Bun and Deno', tryPathLengths, { bun: '1', deno: '2' }],
  ['Deno runs file: with the permissions that the manual names', tryDeno, { deno: '2' }],
] as const)('%s', async ([, check, dependencies], { folder, tarball }) => {
  const project = await install(join(folder, 'app'), { quorate: `file:${tarball}`, ...dependencies });
  await check(project);
});
