/**
 * Loads the third-party libraries, all of which are CommonJS, when they are first needed.
 *
 * This file is CommonJS too, and the build copies it unchanged. A plain `require` is the only
 * synchronous load that every bundler follows.
 */
'use strict';

/** This file's path. In a bundle it is missing, or is a bare name if the bundler is Bun. */
exports.filename = module.filename;

exports.loadForge = () => withRequire(() => require('node-forge'));
exports.loadJks = () => withRequire(() => require('jks-js'));
exports.loadPromClient = () => withRequire(() => require('prom-client'));
exports.loadWs = () => withRequire(() => require('ws'));

/**
 * Lends a global `require` for the duration of a load. In an ES module that esbuild has bundled,
 * the libraries find Node's own modules in no other way (evanw/esbuild#1921).
 */
function withRequire(load) {
  if ('require' in globalThis) return load();
  globalThis.require = builtinModule;
  try {
    return load();
  } finally {
    Reflect.deleteProperty(globalThis, 'require');
  }
}

function builtinModule(name) {
  const found = process.getBuiltinModule(name);
  if (found === undefined) throw new Error(`${name} is not in the bundle`);
  return found;
}
