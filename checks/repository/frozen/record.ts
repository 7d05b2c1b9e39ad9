/**
 * Writes digests.json with the code of the releases, and never with that of the working tree. Run
 * it after a change of the scripts:
 *
 *     node --import ./scripts/from-source.mjs checks/repository/frozen/record.ts
 *
 * With the name of a script as its argument, it writes nothing. It shows the first command at which
 * the working tree differs from the release.
 */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Machine } from '@quorate/machine';
import { limiterMachine } from '../../../packages/service/src/coordinator/limits/machine/limiter-machine.ts';
import { queueMachine } from '../../../packages/service/src/coordinator/queues/machine/queue-machine.ts';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { releasedProgram } from '../../harness/released.ts';
import { PINS, type Pin } from './pins.ts';

const SOURCES = {
  '0.4.0': { queue: 'queues/machine/queue-machine.ts', limiter: 'limits/limiter-machine.ts' },
  '0.5.0': { queue: 'queues/machine/queue-machine.ts', limiter: 'limits/machine/limiter-machine.ts' },
};

const programs = new Map<string, string>();
const [name] = process.argv.slice(2);

await inTemporaryFolder(name === undefined ? record : compare);

async function record(folder: string): Promise<void> {
  const digests: Record<string, string> = {};
  for (const pin of PINS) digests[pin.name] = pin.play(await releasedMachine(pin, folder));
  writeFileSync(new URL('./digests.json', import.meta.url), `${JSON.stringify(digests, undefined, 2)}\n`);
}

async function compare(folder: string): Promise<void> {
  const pin = PINS.find((each) => each.name === name) ?? assert.fail(`digests.json has no script "${name}"`);
  const released: string[] = [];
  pin.play(await releasedMachine(pin, folder), (line) => released.push(line));
  pin.play(pin.kind === 'queue' ? queueMachine : limiterMachine, (line) => assert.equal(line, released.shift()));
  assert.deepEqual(released, []);
  console.log(`the working tree does the same as ${pin.release}`);
}

async function releasedMachine({ release, kind }: Pin, folder: string): Promise<Machine> {
  const own = join(folder, `${kind}-${release}`);
  const program = programs.get(own) ?? (await releasedProgram(release, `service/src/coordinator/${SOURCES[release][kind]}`, own));
  programs.set(own, program);
  return (await import(pathToFileURL(program).href))[`${kind}Machine`];
}
