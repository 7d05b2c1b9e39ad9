import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { configDefaults, defineConfig } from 'vitest/config';
import { ShortReporter } from './.config/short-reporter.ts';
import { ISOLATED, LONG, PROSE, SIMULATED } from './.config/test-kinds.js';

const conditions = ['@quorate/source'];

/** Settings that resolve the packages of the workspace to their sources. */
export const fromSource = { resolve: { conditions }, ssr: { resolve: { conditions } } };

/** Vitest maps coverage to the right lines only in files that its own module runner has loaded. */
const HAS_COVERAGE = process.argv.some((argument) => argument.startsWith('--coverage'));

/** The limits only end a test that hangs. They leave room for a busy machine. */
const SHORT_MS = HAS_COVERAGE || process.env['QUORATE_THOROUGH'] === '1' ? 150_000 : 30_000;
const LONG_MS = HAS_COVERAGE ? 600_000 : 180_000;
const HOOK_MS = 60_000;

/**
 * Settings with which each worker loads the sources once, as native modules. Vitest's own module
 * runner turns every use of an imported name into a call, which slows the cores down.
 */
export const sharedModules = {
  isolate: false,
  setupFiles: ['property-seed', 'stack-traces', 'subscribers'].map(setupFile),
  // A larger young generation needs fewer garbage collections.
  execArgv: ['--import', new URL('scripts/from-source.mjs', import.meta.url).href, '--min-semi-space-size=32', '--max-semi-space-size=32'],
  // The examples import entries of the installed package, which Vitest cannot resolve.
  server: { deps: { external: [HAS_COVERAGE ? /\.cjs$/ : /(?<!\.test|\.spec)\.ts$/, /\/examples\/[\w-]+\/[\w-]+\.mjs$/] } },
};

function setupFile(name: string): string {
  return fileURLToPath(new URL(`checks/harness/${name}.ts`, import.meta.url));
}

function project(name: string, testTimeout: number, include: string[], exclude: string[] = []) {
  const files = { include, exclude: [...configDefaults.exclude, ...exclude] };
  const hookTimeout = Math.min(testTimeout, HOOK_MS);
  // With extra authorities, each child process has to parse them first.
  const env = { NODE_EXTRA_CA_CERTS: '' };
  const modules = include === ISOLATED ? { setupFiles: [setupFile('property-seed')] } : sharedModules;
  // The hook of the first file runs last, so a failure of the guard skips no other cleanup.
  const setupFiles = [setupFile('silence'), ...modules.setupFiles];
  return { ...fromSource, test: { ...modules, setupFiles, ...files, name, testTimeout, hookTimeout, env } };
}

export default defineConfig({
  test: {
    reporters: [new ShortReporter(), ...(process.env['GITHUB_ACTIONS'] === 'true' ? ['github-actions'] : [])],
    // Tests with sockets and files often wait, so there are more workers than cores.
    maxWorkers: availableParallelism() + 1,
    // In watch mode, Vitest does not see the imports of native modules.
    forceRerunTriggers: [...configDefaults.forceRerunTriggers, '**/!(*.test).ts'],
    coverage: { include: ['packages/*/src/**/*.ts'], reporter: ['text-summary', 'html', 'lcovonly'], reportOnFailure: true },
    // A project that inherits `maxWorkers` by `extends` ignores the command line's value.
    projects: [
      project('isolated', LONG_MS, ISOLATED),
      project('long', LONG_MS, LONG, [...ISOLATED, ...SIMULATED, ...PROSE]),
      project('simulated', LONG_MS, SIMULATED),
      project('short', SHORT_MS, ['packages/*/test/**/*.test.ts'], [...ISOLATED, ...LONG, ...SIMULATED, ...PROSE]),
      // CI runs these at the lowest priority, so they have no limit.
      project('prose', 0, PROSE),
    ],
  },
});
