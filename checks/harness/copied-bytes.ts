/** Counts the bytes that a task copies, so that a test can find quadratic work without a clock. */
export function bytesCopiedBy(task: () => void): number {
  const { prototype } = Uint8Array;
  const { set, slice, copyWithin } = prototype;
  let copied = 0;
  // These hide the methods that all typed arrays inherit.
  const counting = {
    set(this: Uint8Array, source: ArrayLike<number>, offset?: number) {
      copied += source.length;
      set.call(this, source, offset);
    },
    slice(this: Uint8Array, start?: number, end?: number) {
      copied += this.subarray(start, end).length;
      return slice.call(this, start, end);
    },
    copyWithin(this: Uint8Array, target: number, start: number, end?: number) {
      copied += this.subarray(start, end).length;
      return copyWithin.call(this, target, start, end);
    },
  };
  Object.assign(prototype, counting);
  try {
    task();
    return copied;
  } finally {
    for (const name of Object.keys(counting)) Reflect.deleteProperty(prototype, name);
  }
}
