import { defineConfig } from 'tsup';
import { embedThread } from '../scripts/embed-thread.mjs';
import { buildCommand } from '../scripts/javascript.mjs';

/** Bundles each process of the benchmarks, so that they measure built code without a loader. */
export default defineConfig({
  entry: {
    main: 'bench/src/main.ts',
    'peers/coaty-raft': 'bench/src/peers/coaty-raft.ts',
    'peers/skiff': 'bench/src/peers/skiff.ts',
    'machines/replica': 'bench/src/machines/replica.ts',
    'machines/shop': 'bench/src/machines/shop.ts',
    compare: 'bench/src/compare.ts',
    'embedded/ensemble': 'bench/src/embedded/ensemble.ts',
    'embedded/member': 'bench/src/embedded/member.ts',
    'embedded/stores': 'bench/src/embedded/stores.ts',
    'locks/coordinator': 'bench/src/compare/locks/programs/coordinator.ts',
    'locks/recipe': 'bench/src/compare/locks/programs/recipe.ts',
    'locks/one-write': 'bench/src/compare/locks/programs/one-write.ts',
    'locks/peer': 'bench/src/compare/locks/programs/peer.ts',
    'recipes/callers': 'bench/src/compare/recipes/programs/callers.ts',
    'tasks/coordinator': 'bench/src/compare/tasks/programs/coordinator.ts',
    'tasks/peer': 'bench/src/compare/tasks/programs/peer.ts',
    'tasks/fleet-member': 'bench/src/compare/tasks/programs/fleet-member.ts',
    'medium/server': 'bench/src/compare/medium/programs/server.ts',
    'medium/client': 'bench/src/compare/medium/programs/client.ts',
    page: 'bench/src/page.ts',
    cost: 'bench/src/cost.ts',
    'cost/probe': 'bench/src/cost/probe.ts',
    timeline: 'bench/src/timeline.ts',
    'timeline/probe': 'bench/src/timeline/probe.ts',
    'timeline/bare-server': 'bench/src/timeline/bare-server.ts',
  },
  outDir: 'bench/dist',
  format: ['esm'],
  target: 'es2022',
  noExternal: [/.*/],
  // The program of an earlier commit is one file too.
  splitting: false,
  // CommonJS libraries call `require`, which an ES module does not have.
  banner: { js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);" },
  esbuildPlugins: [embedThread],
  esbuildOptions(options) {
    options.conditions = ['@quorate/source'];
  },
  onSuccess: async () => void (await buildCommand('bench/dist')),
  clean: true,
  silent: true,
});
