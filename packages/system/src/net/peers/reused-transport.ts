/**
 * Returns the error of a transport that was started again after its stop. It is thrown at the first
 * dial and not at the start, because a lone server dials nobody, and works without its ports.
 */
export function reusedTransportError(factory: string): TypeError {
  return new TypeError(`this transport has released its ports, as happens when its server stops: make a new one by ${factory}()`);
}
