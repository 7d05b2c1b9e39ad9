/** Node's `Buffer`, as far as it is needed to hand bytes to a user's transport or store. */
interface BufferClass {
  isBuffer(bytes: Uint8Array): boolean;
  from(buffer: ArrayBufferLike, byteOffset: number, length: number): Uint8Array;
}

/** The class; undefined on a platform without it. */
export const NodeBuffer = (globalThis as { readonly Buffer?: BufferClass }).Buffer;
