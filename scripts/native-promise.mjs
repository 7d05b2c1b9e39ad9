/**
 * The `Promise` of all built code: that of the engine. A program may replace the global one by a
 * library such as bluebird, which has another `allSettled` and runs its callbacks at other times.
 */
const NativePromise = /* @__PURE__ */ (() => (async () => {})().constructor)();

export { NativePromise as Promise };
