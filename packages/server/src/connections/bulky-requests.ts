/**
 * Limits the decoded requests that are large without their data, such as multis of thousands of
 * operations. Their objects take many times their bytes, so even one for each connection can fill
 * the heap. At the limit, large frames stay in their links until some requests are answered.
 */
import type { Clock } from '@quorate/ports';
import { OpCode, type Request } from '@quorate/protocol';

/** Smaller frames never wait, and smaller requests do not count towards the limit. */
export const BULKY_BYTES_MIN = 16 * 1024;

/** Returns a large request's size without its data, which is off the heap; 0 for a small one. */
export function bulkOf(request: Request | undefined, bytes: number): number {
  if (request === undefined || bytes < BULKY_BYTES_MIN) return 0;
  let bulk = bytes;
  for (const op of request.type === OpCode.multi ? request.ops : [request]) if ('data' in op) bulk -= op.data?.length ?? 0;
  return bulk;
}

export class BulkyRequests<Port extends { run(): void }> {
  readonly #clock: Clock;
  readonly #bytesMax: number;
  #bytes = 0;
  /** The ports that were refused, oldest first. */
  #waiting = new Set<Port>();

  constructor(clock: Clock, bytesMax: number) {
    this.#clock = clock;
    this.#bytesMax = bytesMax;
  }

  /** Returns true if a port may decode a large frame. Otherwise it is run once there is room. */
  admits(port: Port): boolean {
    if (this.#waiting.size === 0 && this.#bytes < this.#bytesMax) return true;
    this.#waiting.add(port);
    return false;
  }

  begin(bulk: number): void {
    this.#bytes += bulk;
  }

  end(bulk: number): void {
    this.#bytes -= bulk;
    if (bulk > 0 && this.#waiting.size > 0) this.#clock.defer(this.#wake);
  }

  readonly #wake = (): void => {
    if (this.#bytes >= this.#bytesMax) return;
    const ports = this.#waiting;
    this.#waiting = new Set();
    for (const port of ports) port.run();
  };
}
