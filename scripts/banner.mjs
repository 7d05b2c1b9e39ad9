/**
 * The first line of every built file. It defines `Symbol.asyncDispose` if that is missing, as in
 * Jest 29 and older browsers, with the symbol that esbuild's `await using` falls back to. The
 * directive has to come first, or CommonJS files would not be strict.
 */
export const banner = { js: '"use strict"; Symbol.asyncDispose ??= Symbol.for("Symbol.asyncDispose");' };
