// `node --import ./scripts/from-source.mjs FILE` runs a program of this repository on the sources
// as they are now. Child processes that are started by `fork` inherit the flag.
import { registerHooks } from 'node:module';
import { load, resolve } from './source-hooks.mjs';

process.setSourceMapsEnabled(true);
registerHooks({ load, resolve });
