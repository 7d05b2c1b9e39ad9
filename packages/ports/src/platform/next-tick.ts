import { platform, unfakedIn } from './platform.js';

/**
 * `process.nextTick`, captured when this module loads. Jest's fake timers replace it by default.
 * Only Node, Bun and Deno have it.
 */
export const nextTick = unfakedIn(platform.process ?? {}, 'nextTick') as <Args extends unknown[]>(
  task: (...args: Args) => void,
  ...args: Args
) => void;
