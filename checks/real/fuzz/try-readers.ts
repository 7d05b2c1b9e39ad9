/** Feeds inputs to the readers, and judges their errors and their allocations. */
import { setFlagsFromString } from 'node:v8';
import { SeededRandom } from '@quorate/ports';
import { isProtocolError } from '@quorate/protocol';
import { bytesAllocatedBy, bytesInUse } from '../../harness/allocated-bytes.ts';
import { growths } from './growth.ts';
import { claims, mutated } from './mutate.ts';
import type { FuzzTarget, Growth, Reader } from './target.ts';
import { fuzzTargets } from './targets.ts';

/** A reader may allocate this many bytes per input byte, plus `SPARE_BYTES`. */
const BYTES_PER_BYTE = 2;
const SPARE_BYTES = 64 * 1024;
const FAULTS_SHOWN = 3;
const NAME_WIDTH = 44;
const SHOWN_BYTES = 4096;
const ROUNDS = 8;
const WARM_ROUNDS = 100;
/** The sizes of the large inputs. */
const GROWTH_BYTES = [64, 512].map((kibibytes) => kibibytes * 1024);

/** The results for one target. */
interface Tally {
  readonly name: string;
  accepted: number;
  refused: number;
  /** The largest allocation for one input, minus twice its size. */
  spareBytes: number;
}

interface Fault {
  readonly target: string;
  readonly input: Uint8Array;
  readonly what: string;
}

// Otherwise V8 frees large arrays in the background, which hides their allocation.
setFlagsFromString('--no-concurrent-array-buffer-sweeping');

/** Gives every reader its share of the inputs. Returns true if there was no fault. */
export async function tryReaders(inputs: number, seed: number, only = ''): Promise<boolean> {
  const targets = (await fuzzTargets(seed)).filter(({ name }) => name.includes(only));
  const grown = growths().filter(({ name }) => name.includes(only));
  if (targets.length + grown.length === 0) throw new RangeError(`--only ${only} names no target`);
  const random = new SeededRandom(seed);
  const faults: Fault[] = [];
  const shares = targets.reduce((sum, { share = 1 }) => sum + share, 0);
  const tallies: Tally[] = [];
  for (const target of targets) {
    const tally = newTally(target);
    tallies.push(tally);
    const before = faults.length;
    await warmUp(target);
    for (const input of inputsOf(target, Math.ceil((inputs * (target.share ?? 1)) / shares), random)) {
      const what = await tryInput(target, input, tally);
      if (what !== undefined) faults.push({ target: target.name, input, what });
      if (faults.length === before + FAULTS_SHOWN) break;
    }
  }
  report(tallies);
  console.log(`\n${'large inputs'.padEnd(NAME_WIDTH)} ${'bytes per byte'.padStart(16)} ${'at most'.padStart(10)}`);
  for (const growth of grown) faults.push(...(await faultsOfGrowth(growth)));
  for (const fault of faults) console.error(`\n${describe(fault)}`);
  const tried = tallies.reduce((sum, { accepted, refused }) => sum + accepted + refused, 0);
  console.log(`\n${tried} inputs to ${targets.length} readers, seed ${seed}: ${faults.length} faults.`);
  return faults.length === 0;
}

/** Gives each reader this many random mutations. Returns the first fault. */
export async function faultOfMutations(count: number, seed: number): Promise<string | undefined> {
  const random = new SeededRandom(seed);
  for (const target of await fuzzTargets(seed)) {
    const tally = newTally(target);
    await warmUp(target);
    for (const input of mutationsOf(target, count * (target.share ?? 1), random)) {
      const what = await tryInput(target, input, tally);
      if (what !== undefined) return describe({ target: target.name, input, what });
    }
  }
  return undefined;
}

function newTally({ name }: FuzzTarget): Tally {
  return { name, accepted: 0, refused: 0, spareBytes: 0 };
}

function describe({ target, input, what }: Fault): string {
  return `${target}: ${what}\n  ${Buffer.from(input.subarray(0, SHOWN_BYTES)).toString('hex')}`;
}

/** Lets V8 compile a reader. Until then, it allocates boxed numbers and type feedback. */
async function warmUp(target: FuzzTarget): Promise<void> {
  const { corpus } = target;
  for (let round = 0; round < WARM_ROUNDS; round++) await outcome(target, prepared(target, corpus[round % corpus.length] as Uint8Array));
}

/** Yields valid inputs with a huge length injected, and then random mutations. */
function* inputsOf(target: FuzzTarget, count: number, random: SeededRandom): Generator<Uint8Array> {
  let made = 0;
  for (const input of claims(target.corpus)) {
    if (made++ >= count) return;
    target.seal?.(input);
    yield input;
  }
  yield* mutationsOf(target, count - made, random);
}

function* mutationsOf(target: FuzzTarget, count: number, random: SeededRandom): Generator<Uint8Array> {
  for (let made = 0; made < count; made++) {
    const input = mutated(target.corpus, random);
    if (made % 2 === 1) target.seal?.(input);
    yield input;
  }
}

/** Runs one input, and returns the fault, if any. */
async function tryInput(target: FuzzTarget, input: Uint8Array, tally: Tally): Promise<string | undefined> {
  const bytesMax = BYTES_PER_BYTE * input.length + (target.spareBytes ?? SPARE_BYTES);
  const read = prepared(target, input);
  const before = bytesInUse();
  const accepted = await outcome(target, read);
  let bytes = bytesInUse() - before;
  if (typeof accepted === 'string') return accepted;
  if (accepted) tally.accepted++;
  else tally.refused++;
  // The figure is negative if a garbage collection ran. Measure suspicious inputs again, exactly.
  if (bytes < 0 || bytes > bytesMax) bytes = await leastAllocated(target, input, bytesMax);
  const spare = bytes - BYTES_PER_BYTE * input.length;
  tally.spareBytes = Math.max(tally.spareBytes, spare);
  return bytes > bytesMax ? `allocated ${spare} bytes more than twice the input of ${input.length}` : undefined;
}

/** Runs a reader on large inputs, and returns the faults. */
async function faultsOfGrowth(growth: Growth): Promise<Fault[]> {
  const { name, bytesPerByte = BYTES_PER_BYTE } = growth;
  const faults: Fault[] = [];
  let most = 0;
  for (const size of GROWTH_BYTES) {
    const input = growth.input(size);
    const accepted = await outcome(growth, prepared(growth, input));
    if (accepted !== true) faults.push({ target: name, input, what: `a good input of ${input.length} bytes is refused: ${accepted}` });
    const bytesMax = bytesPerByte * input.length + SPARE_BYTES;
    const bytes = await leastAllocated(growth, input, bytesMax);
    most = Math.max(most, (bytes - SPARE_BYTES) / input.length);
    if (bytes > bytesMax)
      faults.push({
        target: name,
        input,
        what: `allocated ${bytes} bytes for an input of ${input.length}; ${bytesPerByte} per byte are allowed`,
      });
  }
  console.log(`${name.padEnd(NAME_WIDTH)} ${Math.max(0, most).toFixed(1).padStart(16)} ${String(bytesPerByte).padStart(10)}`);
  return faults;
}

/** Returns the least allocation of several runs, which excludes V8's own one-off allocations. */
async function leastAllocated(target: Reader, input: Uint8Array, bytesMax: number): Promise<number> {
  let least = Number.POSITIVE_INFINITY;
  for (let round = 0; round < ROUNDS && least > bytesMax; round++) {
    const read = prepared(target, input);
    least = Math.min(least, await bytesAllocatedBy(() => outcome(target, read)));
  }
  return least;
}

function prepared(target: Reader, input: Uint8Array): () => unknown {
  return 'prepare' in target ? target.prepare(input) : () => target.read(input);
}

/** Returns true if the input is accepted, false if it is rejected, or an unexpected error. */
async function outcome({ typed = isProtocolError }: Reader, read: () => unknown): Promise<boolean | string> {
  try {
    const result = read();
    if (result instanceof Promise) await result;
    return true;
  } catch (error) {
    if (typed(error)) return false;
    return error instanceof Error ? (error.stack ?? error.message) : String(error);
  }
}

function report(tallies: readonly Tally[]): void {
  console.log(`${'reader'.padEnd(NAME_WIDTH)} ${'accepted'.padStart(9)} ${'refused'.padStart(9)} ${'beyond 2n'.padStart(10)}`);
  for (const { name, accepted, refused, spareBytes } of tallies)
    console.log(
      `${name.padEnd(NAME_WIDTH)} ${String(accepted).padStart(9)} ${String(refused).padStart(9)} ${String(spareBytes).padStart(10)}`,
    );
}
