/** Follows the guide to machines as a newcomer does: saves its files, and types its commands. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToEnd } from '../../scripts/run.ts';
import { freePorts } from '../harness/free-ports.ts';

const PAGE = 'docs/machines/guide.md';
const PORTS = ['7001', '7002', '7003', '8001', '8002', '8003'];
const TIMEOUT_MS = 120_000;

/** Ends the servers however the script ends. The shell's notes on killed jobs go to a file. */
const PREAMBLE = `trap 'kill -9 $(jobs -p) 2>/dev/null' EXIT; exec 2>errors.txt`;

/** @param project a folder in which `quorate` is installed. */
export async function tryMachineGuide(project: string): Promise<void> {
  const folder = join(project, 'machine-guide');
  mkdirSync(folder);
  const free = await freePorts(PORTS.length);
  const page = readFileSync(join(import.meta.dirname, '../..', PAGE), 'utf8');
  const text = page.replace(new RegExp(PORTS.join('|'), 'g'), (port) => String(free[PORTS.indexOf(port)]));
  for (const [, name = '', code = ''] of text.matchAll(/Save this as `(.*)`:\n\n```js\n([^]*?)^```/gm))
    writeFileSync(join(folder, name), code);
  const script = [...text.matchAll(/^```sh\n([^]*?)^```/gm)].map(([, lines]) => lines).join('');
  const shown = [...script.matchAll(/# → (.*)$/gm)].map(([, line]) => line);
  const { text: printed } = await runToEnd(folder, ['bash', '-c', `${PREAMBLE}\n${script}`], TIMEOUT_MS);
  const errors = readFileSync(join(folder, 'errors.txt'), 'utf8');
  assert.deepEqual(printed.trimEnd().split('\n'), shown, `${PAGE} shows other output than:\n${printed}${errors}`);
  console.log(`${PAGE}: three processes give the ${shown.length} answers that it shows.`);
}
