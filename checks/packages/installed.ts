/** The tarballs and projects that tests share. Each is made when a test first asks for it. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { ROOT } from '../../scripts/workspace.mjs';
import { type Dependencies, install, packInto } from './project.ts';
import { SERVICE_DEPENDENCIES } from './services.ts';

export const WORK = process.env.QUORATE_WORK ?? assert.fail('run these tests with: npm run check packages');

export const tarball = once(() => packInto(WORK));

/** The folder with all packages of a release. */
export const tarballs = once(async () => {
  const folder = join(WORK, 'tarballs');
  await run(ROOT, process.execPath, 'scripts/tarballs.mjs', folder);
  return folder;
});

/** A project with the packages that pages and examples import. */
export const project = once(() =>
  projectWith('project', { ...SERVICE_DEPENDENCIES, '@opentelemetry/api': '1', 'fast-check': '5', 'node-cron': '4', vitest: '5' }),
);

/** Returns the folder of a new project with the tarball. */
export async function projectWith(name: string, others: Dependencies): Promise<string> {
  return install(join(WORK, name), { quorate: `file:${await tarball()}`, ...others });
}

export function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | undefined;
  return () => {
    made ??= make();
    return made;
  };
}
