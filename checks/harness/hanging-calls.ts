/**
 * Runs programs whose calls of the file system can be made to hang or to fail. A call hangs by
 * opening a named pipe, and so in the kernel, where Node cannot interrupt it.
 */
import { type ChildProcessWithoutNullStreams, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const LOOK_MS = 10;

/** The module that each thread loads first. It tells files apart by their first four bytes. */
const HOOK = `
const fs = require('node:fs');
const threads = require('node:worker_threads');
const { readSync } = fs;
function isSnapshot(descriptor) {
  const magic = Buffer.alloc(4);
  try { readSync(descriptor, magic, 0, 4, 0); } catch {}
  return magic.toString() === 'QSNP';
}
for (const name of ['read', 'write', 'fdatasync', 'fsync']) {
  const real = fs[name + 'Sync'];
  fs[name + 'Sync'] = (...args) => {
    const pipe = __dirname + '/' + (name === 'fdatasync' && isSnapshot(args[0]) ? 'snapshot' : name);
    if (fs.existsSync(pipe)) for (const [path, flags] of [[pipe + '.hit', 'w'], [pipe, 'r']]) fs.closeSync(fs.openSync(path, flags));
    if (fs.existsSync(pipe + '.fails')) throw Object.assign(new Error('EIO: i/o error, ' + name), { code: 'EIO', syscall: name });
    return real(...args);
  };
}
threads.Worker = class extends threads.Worker {
  constructor(code, options) {
    super('require(' + JSON.stringify(__filename) + ');' + code, options);
  }
};
require('node:module').syncBuiltinESMExports();
`;

/** `snapshot` is the flush of a snapshot, and `fdatasync` that of any other file. */
export type HangingCall = 'read' | 'write' | 'fdatasync' | 'fsync' | 'snapshot';

export interface Patient {
  readonly child: ChildProcessWithoutNullStreams;
  /** Resolves with the exit code, or the name of the signal. */
  readonly ended: Promise<number | string>;
  /** Waits for a text on stdout or stderr. @throws Error if the output ends without it. */
  says(pattern: RegExp): Promise<RegExpExecArray>;
}

export class HangingCalls implements AsyncDisposable {
  readonly #folder = mkdtempSync(join(tmpdir(), 'quorate-hang-'));
  readonly #patients: Patient[] = [];
  /** An empty directory. */
  readonly dataDir: string = mkdtempSync(join(this.#folder, 'data'));

  /** Runs Node with these arguments. */
  run(...args: readonly string[]): Patient {
    const hook = join(this.#folder, 'hook.cjs');
    if (!existsSync(hook)) writeFileSync(hook, HOOK);
    const child = spawn(process.execPath, ['--require', hook, ...args]);
    let said = '';
    for (const output of [child.stdout, child.stderr]) output.on('data', (text) => (said += text));
    const says = async (pattern: RegExp): Promise<RegExpExecArray> => {
      for (; ; await sleep(LOOK_MS)) {
        const found = pattern.exec(said);
        if (found !== null) return found;
        if (child.stdout.closed && child.stderr.closed) throw new Error(`no ${pattern} in: ${said}`);
      }
    };
    const patient = { child, says, ended: once(child, 'exit').then(([code, signal]) => code ?? signal) };
    this.#patients.push(patient);
    return patient;
  }

  hang(call: HangingCall): void {
    execFileSync('mkfifo', [join(this.#folder, call)]);
  }

  fail(call: HangingCall): void {
    writeFileSync(join(this.#folder, `${call}.fails`), '');
  }

  /** Waits until a call hangs. */
  async hit(call: HangingCall): Promise<void> {
    while (!existsSync(join(this.#folder, `${call}.hit`))) await sleep(LOOK_MS);
  }

  heal(call: HangingCall): void {
    const pipe = join(this.#folder, call);
    renameSync(pipe, `${pipe}.healed`);
    closeSync(openSync(`${pipe}.healed`, 'r+'));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { child } of this.#patients) child.kill('SIGKILL');
    await Promise.all(this.#patients.map(({ ended }) => ended));
    rmSync(this.#folder, { recursive: true });
  }
}
