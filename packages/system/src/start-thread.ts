/** Starts a worker thread, also after a deployment has deleted the working directory. */
import { realpathSync } from 'node:fs';
import { Worker, type WorkerOptions } from 'node:worker_threads';
import { isBunOrDeno } from '@quorate/ports/internal';

/** Defines `require` in an ES module, and stubs `cwd`. Threads use only absolute paths. */
const PRELUDE = `process.cwd = () => '/'; const require = process.getBuiltinModule('node:module').createRequire(process.execPath);`;

/** In Deno 2.7, the global timers of a script are numbers, without `unref` and `refresh`. */
const NODE_TIMERS = `const { setTimeout, clearTimeout, setInterval, clearInterval } = require('node:timers');`;

/** Runs a CommonJS script. It gets none of the options on the service's command line. */
export function startThread(script: string, options: Omit<WorkerOptions, 'eval' | 'execArgv'>): Worker {
  const start = (code: string, ...execArgv: string[]): Worker => new Worker(code, { ...options, eval: true, execArgv });
  if (isBunOrDeno) return start(`{ ${NODE_TIMERS} (() => { ${script}\n})(); }`);
  // Without this option, Node parses the code twice, to find out whether it is an ES module.
  if (hasWorkingDirectory()) return start(script, '--input-type=commonjs');
  // Node asks for the working directory before it runs a thread's code, and dies of the error. But
  // only the first call throws, and a preload catches that. Node does not document this.
  // `process.chdir` would instead give the application's relative paths a new meaning.
  return start(PRELUDE + script, '--input-type=module', '--require=node:os');
}

/** Makes a system call, because `process.cwd` caches its result. */
function hasWorkingDirectory(): boolean {
  try {
    realpathSync.native('.');
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ENOENT';
  }
}
