/**
 * Runs a writer on real files, and asks at each flush and each answer what a loss of power would
 * leave. That must be the last state that the writer has acknowledged, or one that it has begun.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Call, handleCalls, isFlush, perform } from './file-calls.ts';
import { type Image, type Inode, keyOf, PageCache } from './page-cache.ts';

/**
 * `short` writes half of the bytes, and `one short` all but the last. After `death`, no call has an
 * effect until the restart.
 */
export type Fault = 'EIO' | 'ENOSPC' | 'short' | 'one short' | 'death';

interface FileCall extends Call {
  /** The path in the folder, without the random part of a temporary name. */
  readonly path: string;
}

/** Chooses the fault of a call. The index counts from `beginFaults`. */
type Plan = (index: number, call: FileCall) => Fault | undefined;

export interface Scenario<State> {
  /** A folder with the files that exist at the start. */
  readonly template?: string | undefined;
  /** Returns what a reader finds in these files. */
  stateOf(image: Image): State;
  /** Does the writer's work. It may reject after a fault. */
  run(trial: Trial<State>): Promise<unknown>;
  /** Does what the next process would do, without faults. The page cache is the same. */
  restart?(trial: Trial<State>): Promise<unknown>;
  /** Returns the reason why these bytes must not be written yet, if there is one. */
  objectTo?(file: Inode, position: number | null, bytes: Uint8Array): string | undefined;
}

export class Trial<State> {
  readonly folder = mkdtempSync(join(tmpdir(), 'quorate-'));
  /** The calls that could have had a fault. */
  readonly calls: FileCall[] = [];
  readonly #scenario: Scenario<State>;
  readonly #plan: Plan;
  /** False until the first fault, if an earlier trial has checked the way there. */
  #isNew: boolean;
  readonly #cache: PageCache;
  readonly #transcript: string[] = [];
  /** The directories whose flush has failed. No later flush of this process makes up for that. */
  readonly #broken = new Set<Inode>();
  /** The acknowledged state, and those that may follow it. */
  #allowed: State[];
  #phase: 'sound' | 'faulty' | 'dead' = 'sound';
  #hasFailedCall = false;
  #violation: string | undefined;

  private constructor(scenario: Scenario<State>, plan: Plan, isNew: boolean) {
    if (scenario.template !== undefined) cpSync(scenario.template, this.folder, { recursive: true });
    this.#scenario = scenario;
    this.#plan = plan;
    this.#isNew = isNew;
    this.#cache = new PageCache(this.folder);
    this.#allowed = [...this.#cache.images()].map(([, image]) => scenario.stateOf(image));
  }

  /** Runs a scenario once, and returns its calls. @throws Error at a violation. */
  static async run<State>(scenario: Scenario<State>, plan: Plan = () => undefined, isNew = true): Promise<readonly FileCall[]> {
    const trial = new Trial(scenario, plan, isNew);
    handleCalls((call) => trial.#begin(call));
    await trial.#play().catch((error: Error) => trial.fail(`${error.stack}`));
    handleCalls(undefined);
    trial.#cache.close();
    rmSync(trial.folder, { recursive: true });
    if (trial.#violation !== undefined) throw new Error(trial.#violation);
    return trial.calls;
  }

  beginFaults(): void {
    this.#phase = 'faulty';
  }

  /** Allows further states, each given by its difference from the one before. Returns the last. */
  allow(...changes: readonly Partial<State>[]): State {
    for (const change of changes) this.#allowed.push({ ...(this.#allowed.at(-1) as State), ...change });
    return this.#allowed.at(-1) as State;
  }

  /** Runs work that passes through these states. Its success acknowledges the last one. */
  async change<Result>(changes: readonly Partial<State>[], work: () => Promise<Result>): Promise<Result> {
    const state = this.allow(...changes);
    const result = await work();
    if (this.#phase !== 'dead') this.#allowed.splice(0, this.#allowed.indexOf(state));
    this.#check('an answer');
    return result;
  }

  /** Requires that the state which a reader has found can no longer be lost. */
  relyOn(state: State): void {
    this.#allowed = this.#allowed.filter((allowed) => isDeepStrictEqual(allowed, state));
    this.#check(`a start from ${JSON.stringify(state)}`);
  }

  /** Requires that nothing in the folder is unflushed. */
  relyOnAll(): void {
    this.#cache.refresh();
    if ([...this.#cache.images()].length > 1) this.fail('something is not flushed at the answer');
  }

  /** Returns the files as they are if nothing unflushed survives. */
  flushed(): Image {
    const [first] = this.#cache.images();
    return first?.[1] as Image;
  }

  /** Notes a violation. An exception would look to the writer like an error of the disk. */
  fail(reason: string): void {
    this.#violation ??= `${reason}\nafter these calls:\n${this.#transcript.join('\n')}`;
  }

  async #play(): Promise<void> {
    await this.#scenario.run(this).catch((error: unknown) => {
      if (!this.#hasFailedCall) throw error;
    });
    this.#phase = 'sound';
    this.#broken.clear();
    this.#transcript.push('the end of the process');
    await this.#scenario.restart?.(this);
    this.#check('the end');
  }

  #check(moment: string): void {
    if (!this.#isNew) return;
    this.#cache.refresh();
    for (const [survivors, image] of this.#cache.images()) {
      const state = this.#scenario.stateOf(image);
      if (!this.#allowed.some((allowed) => isDeepStrictEqual(allowed, state)))
        this.fail(
          `a loss of power at ${moment} that leaves ${survivors} gives\n${JSON.stringify(state)}, not one of\n${JSON.stringify(this.#allowed)}`,
        );
    }
  }

  #begin(call: Call): () => unknown {
    const [target] = call.args;
    const inode = typeof target === 'number' ? this.#cache.inodeOf(target) : undefined;
    // The socket of a lock ends with its process, whatever the disk does.
    const isOutside =
      typeof target === 'number' ? inode === undefined : /lock-\d[^/]*$|\/\.\w{8}$|\/local\//.test(String(call.args.at(-1)));
    if (isOutside) return () => (isFlush(call) ? undefined : perform(call));
    const path = (inode?.path ?? basename(String(target))).replace(/\w+(?=\.partial)|(?<=scratch\.)\w+/, '');
    const fault = this.#faultOf({ ...call, path });
    const text = `${call.name} ${path}`;
    if (call.name !== 'write') this.#check(text);
    if (isFlush(call) && !this.#isNew) this.#cache.refresh(inode);
    this.#transcript.push(`${call.caller}: ${text} ${call.args.slice(3).join(' at ')} ${fault ?? ''}`);
    if (fault !== undefined && !fault.endsWith('short')) return () => this.#refuse(call, inode, fault);
    if (inode === undefined) return () => perform(call);
    if (!isFlush(call)) return this.#beginWrite(call, inode, fault);
    return this.#broken.has(inode) ? () => {} : inode.beginFlush();
  }

  #faultOf(call: FileCall): Fault | undefined {
    if (this.#phase !== 'faulty') return this.#phase === 'dead' ? 'death' : undefined;
    const fault = this.#plan(this.calls.push(call) - 1, call);
    this.#isNew ||= fault !== undefined;
    if (fault === 'death') this.#phase = 'dead';
    return fault;
  }

  #refuse(call: Call, inode: Inode | undefined, fault: Fault): never {
    this.#hasFailedCall = true;
    if (isFlush(call) && fault !== 'death') inode?.onFailedFlush();
    if (inode?.isDirectory === true && fault === 'EIO') this.#broken.add(inode);
    const code = fault === 'death' ? 'EIO' : fault;
    throw Object.assign(new Error(`${code}: injected, ${call.name}`), { code, syscall: call.name });
  }

  #beginWrite(call: Call, inode: Inode, fault: Fault | undefined): () => number {
    const [descriptor, bytes, offset = 0, length = bytes.length - offset, position = null] = call.args as [number, Uint8Array, ...number[]];
    const shorter = fault === 'short' ? Math.ceil(length / 2) : length - 1;
    const objection = this.#scenario.objectTo?.(inode, position, bytes.subarray(offset, offset + length));
    if (objection !== undefined) this.fail(objection);
    return () => {
      const count = perform({
        ...call,
        args: [descriptor, bytes, offset, fault === undefined || length < 2 ? length : shorter, position],
      }) as number;
      inode.onWritten(position, count);
      return count;
    };
  }
}

/** Runs a scenario without a fault, and with short writes. Returns the calls of the first run. */
export async function trySoundDisk<State>(scenario: Scenario<State>): Promise<readonly FileCall[]> {
  const calls = await Trial.run(scenario);
  let writes = 0;
  await Trial.run(scenario, (_, { name }) => (name === 'write' ? (['short', 'one short'] as const)[writes++ % 3] : undefined));
  return calls;
}

/**
 * Also runs it once for each fault of each call. A full disk first makes a write short.
 *
 * @param mayFail chooses the files whose calls fail.
 */
export async function tryEveryFault<State>(scenario: Scenario<State>, mayFail = (_path: string) => true): Promise<readonly FileCall[]> {
  const calls = await trySoundDisk(scenario);
  for (const [at, call] of calls.entries()) {
    if (!mayFail(call.path)) continue;
    // Calls of different files may overtake each other, so the call is found among its like.
    const isLike = ({ name, path }: FileCall): boolean => name === call.name && path === call.path;
    const before = calls.slice(0, at).filter(isLike).length;
    for (const faults of faultsOf(call)) {
      let seen = 0;
      await Trial.run(scenario, (_, next) => (isLike(next) ? faults[seen++ - before] : undefined), false);
    }
  }
  return calls;
}

function faultsOf(call: Call): Fault[][] {
  if (call.name === 'write') return [['EIO'], ['short'], ['short', 'ENOSPC']];
  return isFlush(call) ? [['EIO'], ['ENOSPC'], ['death']] : [['EIO']];
}

/** Makes a costly reader read equal images only once. */
export function remembering<State>(stateOf: (image: Image) => State): (image: Image) => State {
  const states = new Map<string, State>();
  return (image) => {
    const key = keyOf(image);
    if (!states.has(key)) states.set(key, stateOf(image));
    return states.get(key) as State;
  };
}
