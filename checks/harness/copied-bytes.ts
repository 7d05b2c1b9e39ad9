/** Counts the bytes that a task copies, so that a test can find quadratic work without a clock. */
export function bytesCopiedBy(task: () => void): number {
  using count = countCopies();
  task();
  return count.bytes();
}

/** Does the same for a task that waits. The count includes whatever else this thread does. */
export async function bytesCopiedDuring(task: () => Promise<void>): Promise<number> {
  using count = countCopies();
  await task();
  return count.bytes();
}

function countCopies(): Disposable & { bytes(): number } {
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
  return {
    bytes: () => copied,
    [Symbol.dispose]() {
      for (const name of Object.keys(counting)) Reflect.deleteProperty(prototype, name);
    },
  };
}
