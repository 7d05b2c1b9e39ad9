/** Node's `Buffer`, as far as it is needed to hand back the class of bytes that was given. */
interface BufferClass {
  isBuffer(bytes: Uint8Array): boolean;
  from(buffer: ArrayBufferLike): Uint8Array;
}

/** The class; undefined on a platform without it. */
export const NodeBuffer = (globalThis as { readonly Buffer?: BufferClass }).Buffer;
