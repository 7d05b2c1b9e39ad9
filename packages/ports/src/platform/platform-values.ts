import { platform } from './platform.js';

/** Makes values whose constructors a core may not name. Neither function reads the time. */
export const platformValues = {
  date: (ms: number): Date => new Date(ms),
  /** Returns a copy: a `Buffer` if the platform has them. */
  buffer(bytes: Uint8Array): Uint8Array {
    const copy = new Uint8Array(bytes);
    return platform.Buffer?.from(copy.buffer) ?? copy;
  },
} as const;
