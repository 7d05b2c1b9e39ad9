/**
 * Measures the states that a process holds by walking them, so no estimate of the product counts.
 * Garbage, timers and buffers are left out. So a process that exceeds its memory here surely does.
 */
import { MachineReplica, observe } from '@quorate/machine/internal';

/** The least that 64-bit V8 needs for an object or a string, and for a reference. */
const HEADER_BYTES = 16;
const SLOT_BYTES = 8;

export class Heap {
  /** The heap of the process whose task runs now. */
  static current: Heap | undefined;
  /** Is called when a state has changed. */
  onChange: (() => void) | undefined;
  readonly #sizes = new Map<MachineReplica, { index: number; bytes: number }>();

  /** Gives each replica that begins to load to the current heap, until the disposal. */
  static tracking(): Disposable {
    const { prototype } = MachineReplica;
    const { ready } = prototype;
    prototype.ready = function (options) {
      if (Heap.current !== undefined) Heap.current.#add(this);
      return ready.call(this, options);
    };
    return {
      [Symbol.dispose]() {
        prototype.ready = ready;
        Heap.current = undefined;
      },
    };
  }

  get bytes(): number {
    let bytes = 0;
    for (const [replica, size] of this.#sizes) {
      const { index } = replica.status;
      if (index !== size.index) Object.assign(size, { index, bytes: bytesOf(observe(replica).state) });
      bytes += size.bytes;
    }
    return bytes;
  }

  #add(replica: MachineReplica): void {
    if (this.#sizes.has(replica)) return;
    this.#sizes.set(replica, { index: 0, bytes: 0 });
    observe(replica).onChange(() => this.onChange?.());
    void replica.ended.then(() => this.#sizes.delete(replica));
  }
}

function bytesOf(state: unknown): number {
  const objects = new Set<object>([[state]]);
  let bytes = 0;
  for (const object of objects) {
    for (const part of object instanceof Map || object instanceof Set ? object.values() : Object.values(object)) {
      bytes += SLOT_BYTES + (typeof part === 'string' ? part.length : 0);
      if (typeof part === 'object' && part !== null) objects.add(part);
    }
  }
  return bytes + objects.size * HEADER_BYTES;
}
