// Preloaded, this makes `process.platform` say "darwin" to the code of this repository. Node and
// the installed tools get the true answer, because they choose native code by it.
'use strict';
const { syncBuiltinESMExports } = require('node:module');
const threads = require('node:worker_threads');

const real = process.platform;
Object.defineProperty(process, 'platform', { get: platform });

function platform() {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const caller = { stack: '' };
  Error.stackTraceLimit = 1;
  Error.prepareStackTrace = (_, [site]) => site?.getFileName() ?? '';
  Error.captureStackTrace(caller, platform);
  const isForeign = /^node:|\/node_modules\/\.pnpm\/|\/npm\/|\/scripts\/install\.mjs$/.test(caller.stack);
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return isForeign ? real : 'darwin';
}

// The server's thread inherits no preloaded module.
threads.Worker = class extends threads.Worker {
  /** @param {ConstructorParameters<typeof threads.Worker>} args */
  constructor(...[code, options]) {
    super(code, options?.execArgv ? { ...options, execArgv: [...options.execArgv, '--require', __filename] } : options);
  }
};
syncBuiltinESMExports();
