/** A process that holds a lock in each of its places, and then ends as its argument says. */
import { readdirSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isMainThread, Worker } from 'node:worker_threads';
import { type Coordinator, type CoordinatorOptions, openCoordinator, type Where } from '@quorate/service';

export interface Plan {
  readonly wheres: readonly Where[];
  readonly ending: keyof typeof ENDINGS | 'an exit during the opening';
  readonly options?: CoordinatorOptions;
  readonly isInWorker?: boolean;
  /** True for a guest, which has no thread. The host ends its session. */
  readonly showsLife?: boolean;
}

const plan: Plan = JSON.parse(String(process.argv[2]));
const print = (event: string): void => void writeSync(1, `${event}\n`);
const coordinators: Coordinator[] = [];
const signals: AbortSignal[] = [];
const printHolds = (): void => print(signals.some(({ aborted }) => aborted) ? 'listener: aborted' : 'listener: held');

const ENDINGS = {
  'process.exit()': () => process.exit(7),
  'an uncaught exception': () => void setImmediate(() => JSON.parse('')),
  'an unhandled rejection': () => void Promise.reject(new Error('a bug')),
  'an exit at SIGTERM': () => void process.on('SIGTERM', () => process.exit(7)),
  'the default action of a signal': () => {},
  async 'an exit during close()'() {
    for (const coordinator of coordinators) void coordinator.close({ timeoutMs: 600_000 });
    await nextTurn();
    process.exit(7);
  },
  async 'an exit with a listener of its own'() {
    process.on('exit', printHolds);
    await nextTurn();
    process.exit(7);
  },
  'an exit with a listener of the last moment': () => process.on('exit', printHolds).exit(7),
};

function hold(coordinator: Coordinator, name: string): Promise<void> {
  return new Promise((resolve) => {
    void coordinator.locks.request(name, ({ signal }) => {
      signal.addEventListener('abort', () => print(`aborted: ${signal.reason.message}`));
      signals.push(signal);
      resolve();
      return new Promise(() => {});
    });
  });
}

/** Keeps the host from learning of this process's end, so that only the exit can free a lock. */
function removeNotes(folder: string): void {
  for (const name of readdirSync(folder)) if (name.endsWith('.json.new')) rmSync(join(folder, name), { force: true });
}

async function run({ wheres, ending, options, showsLife }: Plan): Promise<void> {
  const warn = (_: object, message: string): void => {
    if (message.includes('exitTimeoutMs')) print(message);
    if (ending === 'an exit during the opening' && message.startsWith('waiting')) process.exit(7);
  };
  const logger = { info() {}, warn, error() {} };
  coordinators.push(...(await Promise.all(wheres.map((where) => openCoordinator(where, { logger, ...options })))));
  await Promise.all(coordinators.map((coordinator, index) => hold(coordinator, `lock-${index}`)));
  for (const where of wheres) if (typeof where === 'string' && showsLife !== true) removeNotes(join(where.slice('file:'.length), 'local'));
  void ENDINGS[ending as keyof typeof ENDINGS]();
  if (ending.match(/SIGTERM|signal/)) print('holds');
}

if (plan.isInWorker === true && isMainThread) {
  new Worker(new URL(import.meta.url), { argv: process.argv.slice(2) }).on('exit', (code) => process.exit(code));
} else {
  await run(plan);
}
