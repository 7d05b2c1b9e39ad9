/** The contract suites in four test runners, and the code of docs/testing, as users run them. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import type { Packed } from '../../scripts/pack.ts';
import { run } from '../../scripts/run.ts';
import { install } from './project.ts';

const guides = join(import.meta.dirname, '../../docs/testing');

/** The default of five seconds is too short for a busy machine. */
const TIMEOUT_MS = '60000';
const VITEST = ['npx', 'vitest', 'run', '--globals', '--testTimeout', TIMEOUT_MS];

const RUNNERS = [
  { name: 'node:test', command: [process.execPath, '--test'], preamble: "const { describe, test } = require('node:test');" },
  { name: 'Vitest', command: VITEST },
  { name: 'Jest 30', command: ['npx', 'jest', '-i', '--testTimeout', TIMEOUT_MS] },
  { name: 'Bun', command: ['npx', 'bun', 'test', '--timeout', TIMEOUT_MS] },
];

const SUITES = `
const assert = require('node:assert');
const { LogStorage } = require('@quorate/log');
const { MemoryDisk, realClock, VirtualClock } = require('@quorate/ports');
const kit = require('@quorate/testkit');
const { MemoryNetwork } = require('@quorate/zab');
const { Ensemble } = require('quorate');

const options = { describe, test, runs: 1 };
const peers = (changes) => {
  const clock = new VirtualClock();
  const network = new MemoryNetwork({ clock });
  return { clock, transport: (sid) => Object.assign(network.transport(sid), changes) };
};
kit.transportSuite({ ...options, world: peers });
kit.storageSuite({ ...options, onDisk: (ports) => new LogStorage({ ...ports, segmentBytes: 1024 }) });
kit.clockSuite({ ...options, world: () => ({ clock: realClock }) });
kit.diskSuite({ ...options, world() {
  const disk = new MemoryDisk({ clock: realClock });
  return { open: () => disk.reopen() };
} });
kit.connectionSuite({ ...options, async world() {
  const ensemble = await Ensemble.start({ servers: 1 });
  return { connector: ensemble.connector(), stop: () => ensemble.close(), close: () => ensemble.close() };
} });
test('a broken transport fails', () => assert.rejects(kit.transportContract[0].check(peers({ start() {} })), /broken rule/));
`;

export async function trySuitesAndGuides(place: string, packed: Packed): Promise<void> {
  const { folder } = await install(place, { ...packed, 'fast-check': '4', vitest: '4', jest: '30', bun: '1' }, packed);
  await Promise.all([trySuites(folder), tryGuides(folder)]);
}

async function trySuites(folder: string): Promise<void> {
  for (const { name, command, preamble = '' } of RUNNERS) {
    writeFileSync(join(folder, 'suites.test.js'), preamble + SUITES);
    await run(folder, ...command, './suites.test.js');
    console.log(`${name}: the five contract suites pass.`);
  }
}

/** Runs each code block as a file of its own. It must succeed, and print what follows `// →`. */
async function tryGuides(folder: string): Promise<void> {
  // runners.ts runs the page that is left out.
  for (const page of readdirSync(guides).filter((name) => name.endsWith('.md') && name !== 'in-your-tests.md')) {
    const blocks = [...readFileSync(join(guides, page), 'utf8').matchAll(/^```(?:ts|js)\n([^]*?)^```/gm)];
    for (const [index, [, code = '']] of blocks.entries()) {
      const file = `./${page}-${index + 1}.test.mjs`;
      // This project has the separate packages, in which `quorate/NAME` is `@quorate/NAME`.
      const separate = code.replaceAll("from 'quorate/", "from '@quorate/");
      writeFileSync(join(folder, file), transformSync(separate, { loader: 'ts', target: 'node20' }).code);
      const printed = await run(folder, ...(code.includes("from 'vitest'") ? VITEST : [process.execPath]), file);
      for (const [, shown = ''] of code.matchAll(/\/\/ → (.*)$/gm))
        if (!printed.includes(shown)) throw new Error(`block ${index + 1} of ${page} shows "${shown}", but printed:\n${printed}`);
    }
    if (blocks.length > 0) console.log(`docs/testing/${page}: ${blocks.length} code blocks run.`);
  }
}
