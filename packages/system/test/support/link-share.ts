import { noCounts } from '../../src/net/listener-counts.js';
import { EventFrames } from '../../src/server/clients/event-frames.js';
import { FlushScheduler } from '../../src/server/clients/flush-scheduler.js';
import { LinkMemory } from '../../src/server/clients/link-memory.js';
import type { LinkShare } from '../../src/server/clients/stream-link.js';

/** Returns the state that a listener shares among its links. Its turns have no time limit. */
export function linkShare(linksBytesMax: number): LinkShare {
  return {
    flushes: new FlushScheduler(),
    largeFlushes: new FlushScheduler(),
    counts: noCounts(),
    log: { warn() {} },
    events: new EventFrames(),
    wordTurns: { isOver: false, wait: setImmediate },
    turns: { isOver: false, isLate: false, wait: setImmediate },
    memory: new LinkMemory(linksBytesMax),
    answerWord: () => undefined,
  };
}
