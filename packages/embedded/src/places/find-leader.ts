/** Finds the leader among the servers of a connect string, by the four-letter word `srvr`. */
import { type Connector, endsWithin } from '@quorate/client/internal';
import { askWord } from '@quorate/connect/internal';
import { realClock } from '@quorate/ports';
import { epochOf, type Zxid } from '@quorate/protocol';

/** The longest wait for a leader's answer, in milliseconds. The start of a session waits for it. */
const SEARCH_MS_MAX = 500;

/** Apache's leaders do not match, because their operators expect clients to spread. */
const LEADER = /^Zookeeper version: \S*-quorate-[^]*^Zxid: (0x[\da-f]+)\nMode: leader$/m;

/**
 * Returns the index of a leader of this epoch or a later one; undefined if none says so in time.
 * Never rejects.
 */
export async function findLeader(connector: Connector, servers: number, epoch: number): Promise<number | undefined> {
  const answers = Array.from({ length: servers }, async (_, index) => {
    const zxid = LEADER.exec(await askWord(connector, index, 'srvr'))?.[1];
    return zxid !== undefined && epochOf(Number(zxid) as Zxid) >= epoch ? index : Promise.reject();
  });
  const leader = Promise.any(answers).catch(() => undefined);
  return (await endsWithin(realClock, SEARCH_MS_MAX, leader)) ? leader : undefined;
}
