/** The classes that all built code uses instead of globals that programs often replace. */

/** Bluebird, for one, has another `allSettled`, and runs its callbacks at other times. */
const NativePromise = /* @__PURE__ */ (() => (async () => {})().constructor)();

/** Returns a controller of the global class, or Node's if that is a polyfill without reasons. */
function wholeController() {
  const given = globalThis.AbortController && new globalThis.AbortController();
  if (given === undefined || 'reason' in Object.getPrototypeOf(given.signal)) return given;
  return globalThis.process?.getBuiltinModule?.('node:util').transferableAbortController?.() ?? given;
}

const NativeAbortController = /* @__PURE__ */ (() => wholeController()?.constructor)();
const NativeAbortSignal = /* @__PURE__ */ (() => wholeController()?.signal.constructor)();

export { NativeAbortController as AbortController, NativeAbortSignal as AbortSignal, NativePromise as Promise };
