/** Finds the leader among the servers of a connect string, by the four-letter word `srvr`. */
import type { Connector } from '@quorate/client';
import { askWord } from '@quorate/connect/internal';
import { epochOf, type Zxid } from '@quorate/protocol';

/** The longest wait for a leader's answer, in milliseconds. The start of a session waits for it. */
const SEARCH_MS_MAX = 500;

/** Apache's leaders do not match, because their operators expect clients to spread. */
const LEADER = /^Zookeeper version: \S*-quorate-[^]*^Zxid: (0x[\da-f]+)\nMode: leader$/m;

/**
 * Returns the index of a leader of this epoch or a later one; undefined if none says so in time.
 * Never rejects.
 */
export function findLeader(connector: Connector, servers: number, epoch: number): Promise<number | undefined> {
  return new Promise((resolve) => {
    const end = (leader?: number): void => {
      clearTimeout(timer);
      resolve(leader);
    };
    const timer = setTimeout(end, SEARCH_MS_MAX);
    const asked = Array.from({ length: servers }, async (_, index) => {
      const zxid = LEADER.exec(await askWord(connector, index, 'srvr'))?.[1];
      if (zxid !== undefined && epochOf(Number(zxid) as Zxid) >= epoch) end(index);
    });
    void Promise.allSettled(asked).then(() => end());
  });
}
