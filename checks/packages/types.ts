/** Checks the published types with the common compiler settings and TypeScript versions. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { ROOT } from '../../scripts/workspace.mjs';

const PROGRAM = `import { Ensemble, type Stat } from 'quorate';
export const ready: Promise<Ensemble> = Ensemble.start({ servers: 3 });
export const version = async (): Promise<Stat['version']> => (await (await (await ready).connect()).getData('/a')).stat.version;
`;

const IN_NODE = `${PROGRAM}import { connect } from '@quorate/node';
import type { Client } from '@quorate/client';
export const own: Promise<Client> = ready.then((ensemble) => ensemble.connect());
export const client: typeof own = connect('127.0.0.1:2181');
`;

const IN_BROWSER = `${PROGRAM}import { websocketConnector } from '@quorate/client';
export const connector = websocketConnector(['wss://a'], { WebSocket });
`;

const UNDER_FAULTS = `import { faultSchedules, underFaults } from '@quorate/testkit/fast-check';
export const run = underFaults(faultSchedules(), { play: ({ spawn }) => spawn('a', ({ pause }) => pause(1)) });
`;

const shared = { strict: true, skipLibCheck: false, skipDefaultLibCheck: true, noEmit: true, target: 'es2022' };
const node = { ...shared, types: ['node'] };

interface Settings {
  readonly name: string;
  readonly program: string;
  readonly compilerOptions: Readonly<Record<string, unknown>>;
  /** The first major version of TypeScript that refuses these settings. */
  readonly until?: number;
}

const all: readonly Settings[] = [
  { name: 'node16', program: IN_NODE + UNDER_FAULTS, compilerOptions: { ...node, module: 'node16' } },
  { name: 'commonjs', program: IN_NODE, compilerOptions: { ...node, module: 'commonjs', moduleResolution: 'node10' }, until: 7 },
  {
    name: 'subpath',
    program: UNDER_FAULTS,
    // The declarations of fast-check import paths that node10 cannot resolve.
    compilerOptions: { ...node, module: 'commonjs', moduleResolution: 'node10', skipLibCheck: true },
    until: 7,
  },
  { name: 'bundler', program: IN_NODE, compilerOptions: { ...node, module: 'esnext', moduleResolution: 'bundler' } },
  {
    name: 'browser',
    program: IN_BROWSER,
    compilerOptions: { ...shared, types: [], lib: ['es2022', 'dom'], module: 'esnext', moduleResolution: 'bundler' },
  },
];

/** Compiles small programs with the TypeScript in the folder `compiler`. */
export async function tryTypes(folder: string, compiler: string, major: number): Promise<void> {
  for (const { name, program, compilerOptions, until = Infinity } of all) {
    if (major >= until) continue;
    const place = join(folder, `types-${name}-${major}`);
    mkdirSync(place);
    writeFileSync(join(place, 'program.ts'), program);
    const deprecations = major === 6 ? { ignoreDeprecations: '6.0' } : {};
    writeFileSync(join(place, 'tsconfig.json'), JSON.stringify({ compilerOptions: { ...compilerOptions, ...deprecations } }));
    await run(place, process.execPath, join(compiler, 'bin/tsc'), '-p', '.');
  }
}

/** Checks that `quorate` has types under node10, which ignores `exports`. */
export async function tryNode10Types(folder: string): Promise<void> {
  writeFileSync(join(folder, 'node10.ts'), `${PROGRAM}export { Client } from 'quorate/client';\n`);
  const old = '--module commonjs --moduleResolution node10 --ignoreDeprecations 6.0';
  const settings = `--strict --skipDefaultLibCheck --noEmit --target es2022 ${old}`.split(' ');
  await run(folder, process.execPath, join(ROOT, 'node_modules/typescript/bin/tsc'), ...settings, '--typeRoots', 'none', 'node10.ts');
}
