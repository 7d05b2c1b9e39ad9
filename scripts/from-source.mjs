// `node --import ./scripts/from-source.mjs FILE` runs a program of this repository without a build.
// Child processes that are started by `fork` inherit the flag.
import { register } from 'node:module';

process.setSourceMapsEnabled(true);
register('./source-hooks.mjs', import.meta.url);
