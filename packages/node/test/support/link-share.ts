import { EventFrames } from '../../src/clients/event-frames.js';
import { FlushScheduler } from '../../src/clients/flush-scheduler.js';
import { LinkMemory } from '../../src/clients/link-memory.js';
import { noCounts } from '../../src/clients/listener-counts.js';
import type { LinkShare } from '../../src/clients/stream-link.js';

/** Returns the state that a listener shares among its links. Its turns have no time limit. */
export function linkShare(linksBytesMax: number): LinkShare {
  return {
    flushes: new FlushScheduler(),
    counts: noCounts(),
    events: new EventFrames(),
    turns: { isOver: false, wait: setImmediate },
    memory: new LinkMemory(linksBytesMax),
    answerWord: () => undefined,
  };
}
