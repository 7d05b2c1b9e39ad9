/** Runs the guide's property test of a transport over HTTP: as printed, and with planted bugs. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runToEnd } from '../../../scripts/run.ts';
import { codeBlocks } from '../../packages/code-blocks.ts';

interface Edit {
  readonly find: string;
  readonly replace: string;
}

type PlantedBug = readonly [message: RegExp, ...edits: Edit[]];

export type Verdict = [isRight: boolean, text: string];

const TRANSPORT = 'http-transport.mjs';
const TEST = 'http-transport.test.mjs';
const CALL = 'await checkTransport(options);';
const TEST_LINES_MAX = 29;
const STEPS_MAX = 5;
const TIMEOUT_MS = 600_000;

export const HTTP_BUGS: Record<string, PlantedBug> = {
  'HTTP: a retry without deduplication': [/"a message arrives once"/, { find: 'number <= end.received', replace: 'false' }],
  'HTTP: requests that overtake each other': [
    /"(messages arrive in order|no message is lost)"/,
    {
      find: 'end.queue = end.queue.then(',
      replace: "end.queue = (packet.number > 2 && body !== 'close' ? Promise.resolve() : end.queue).then(",
    },
    { find: 'number <= end.received', replace: '(end.seen ??= new Set()).size === end.seen.add(number).size' },
    { find: 'number > end.received + 1', replace: 'false' },
  ],
  'HTTP: no timeout': [/a wait ran out[^]*'silence'/, { find: 'AbortSignal.timeout(2_000)', replace: 'undefined' }],
  'HTTP: a limit on the body': [
    /, 131072 bytes\)/,
    { find: 'receive(deserialize(bytes))', replace: 'bytes.length > 100_000 ? 413 : receive(deserialize(bytes))' },
  ],
  'HTTP: a reused buffer': [
    /"a message arrives unchanged": .* after its delivery/,
    {
      find: 'deserialize(bytes)',
      replace: 'deserialize((server.pool ??= Buffer.alloc(5e6)).subarray(0, bytes.copy(server.pool)))',
    },
  ],
  'HTTP: a lost close': [/"a close is reported to the other end"/, { find: "send('close');", replace: '' }],
};

export async function trySoundGuide(seed: number, runs: number): Promise<Verdict> {
  const { status, text } = await runGuide([], `await checkTransport({ ...options, seed: ${seed}, runs: ${runs} });`);
  return [status === 0, status === 0 ? `${runs} runs pass` : text];
}

/** Demands that a bug is found and shrunk, and that the printed code fails only with the bug. */
export async function tryPlantedBug([expected, ...edits]: PlantedBug, seed: number): Promise<Verdict> {
  const { text } = await runGuide(edits, `await checkTransport({ ...options, seed: ${seed} });`);
  const [message, steps, replay = ''] =
    /(?:broken rule|a wait ran out)[^]*?shrinking left (\d+)[^]*?(await [^]*?\] \}\);)/.exec(text) ?? [];
  if (message === undefined) return [false, `not caught\n${text}`];
  if (!/broken rule|a wait ran out/.test((await runGuide(edits, replay)).text)) return [false, `the replay passes: ${message}`];
  if ((await runGuide([], replay.replace(/runs: \d+/, 'runs: 1'))).status !== 0) return [false, `fails without the bug: ${message}`];
  return [expected.test(message) && Number(steps) <= STEPS_MAX, message.replace(/\n\s*\n/g, '\n')];
}

async function runGuide(edits: readonly Edit[], call: string): ReturnType<typeof runToEnd> {
  const blocks = await codeBlocks();
  const codeOf = (name: string): string => blocks.find(({ file }) => file === name)?.code ?? '';
  assert(codeOf(TEST).trimEnd().split('\n').length <= TEST_LINES_MAX, 'the test of the guide is short');
  // Every package can be imported from checks/, and the other tools ignore node_modules.
  const parent = join(import.meta.dirname, '../../node_modules/.guide');
  mkdirSync(parent, { recursive: true });
  const folder = mkdtempSync(join(parent, 'http-'));
  try {
    writeFileSync(join(folder, TRANSPORT), edits.reduce(edit, codeOf(TRANSPORT)));
    writeFileSync(join(folder, TEST), edit(codeOf(TEST), { find: CALL, replace: call }));
    const fromSource = new URL('../../../scripts/from-source.mjs', import.meta.url).href;
    return await runToEnd(folder, [process.execPath, '--import', fromSource, '--test-reporter=spec', TEST], TIMEOUT_MS);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function edit(code: string, { find, replace }: Edit): string {
  assert(code.split(find).length === 2, `the guide has "${find}" once`);
  return code.replace(find, replace);
}
