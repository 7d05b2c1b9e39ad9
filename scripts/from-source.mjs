// `node --import ./scripts/from-source.mjs FILE` runs a program of this repository on the sources
// as they are now. Child processes that are started by `fork` inherit the flag.
import module from 'node:module';
import { load, resolve } from './source-hooks.mjs';

process.setSourceMapsEnabled(true);
// Node 26 deprecates `register`, and Node 20 has nothing else.
if (Number.parseInt(process.versions.node, 10) >= 26) Reflect.get(module, 'registerHooks')({ load, resolve });
else module.register('./source-hooks.mjs', import.meta.url);
