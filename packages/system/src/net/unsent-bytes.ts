/** Shows progress within one long write, for which Node has no public API. */

interface Handle {
  readonly writeQueueSize?: number;
  /** The TCP handle below that of TLS. The latter's queue shrinks only when the write ends. */
  readonly _parent?: Handle;
}

/** Returns the bytes of the current write that the kernel has yet to take, or 0 if unknown. */
export function unsentBytes(socket: object): number {
  const { _handle: handle } = socket as { readonly _handle?: Handle | null };
  return (handle?._parent ?? handle)?.writeQueueSize ?? 0;
}
