/** Describes the messages between servers. A reserved value is described by its meaning. */
import { counterOf, formatZxid, type Zxid } from '@quorate/protocol';
import { isProbe, isSlowNotice, lastZxidOf, type Message, type Notification, type Run, type Sid } from '@quorate/zab/internal';

/** Formats a zxid. The default is ZooKeeper's hexadecimal form. */
export type WriteZxid = (zxid: Zxid) => string;

export function describeMessage(message: Message, write: WriteZxid = formatZxid): string {
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `${message.type} acceptedEpoch ${message.acceptedEpoch}`;
    case 'LEADERINFO':
    case 'NEWLEADER':
      return `${message.type} epoch ${message.epoch}`;
    case 'ACKEPOCH':
      if (message.currentEpoch < 0) return `ACKEPOCH already promised, lastZxid ${write(message.lastZxid)}`;
      return `ACKEPOCH currentEpoch ${message.currentEpoch} lastZxid ${write(message.lastZxid)}`;
    case 'ACK':
      return `ACK ${write(message.zxid)}${counterOf(message.zxid) === 0 ? ' of NEWLEADER' : ''}`;
    case 'TRUNC':
    case 'SNAP':
    case 'COMMIT':
      return `${message.type} ${write(message.zxid)}`;
    case 'PIECE':
      return `PIECE of ${message.bytes.length} bytes${message.last ? ', the last' : ''}`;
    case 'HANDOVER':
      return `HANDOVER to S${message.leader}`;
    case 'PROPOSAL':
    case 'INFORM':
      return `${message.type} ${describeRun(message.run, write)}`;
    case 'PING':
      return `PING ${message.round}`;
    case 'REQUEST':
    case 'REVALIDATE':
      return `${message.type} ${message.payload.length} bytes`;
    case 'SYNC':
      return isProbe(message) ? 'link probe' : `SYNC ${message.tag}`;
    case 'MEND':
      if (message.standing !== undefined) return 'founding request';
      return `MEND above ${write(message.after)}, below ${write(message.before)}`;
    case 'FOUND': {
      if (message.standing !== undefined) return `founding reply: ${message.standing.isNew ? 'can' : 'cannot'} be a founder`;
      const runs = message.runs.map((run) => describeRun(run, write)).join(' ') || 'nothing';
      return `FOUND ${runs}${message.more ? ' and more' : ''}, end ${message.end < 0 ? 'unknown' : write(message.end)}`;
    }
    case 'DIFF':
    case 'UPTODATE':
      return message.type;
  }
}

export function describeRun(run: Run, write: WriteZxid = formatZxid): string {
  return run.payloads.length === 1 ? write(run.zxid) : `${write(run.zxid)}..${write(lastZxidOf(run))}`;
}

export function describeNotification(from: Sid, notification: Notification, write: WriteZxid = formatZxid): string {
  if (isSlowNotice(from, notification)) return 'slow disk notice';
  const { state, electionEpoch, vote } = notification;
  if (vote.peerEpoch < 0) return `${state} round ${electionEpoch} votes for nobody`;
  return `${state} round ${electionEpoch} votes S${vote.leader} (${write(vote.zxid)}, epoch ${vote.peerEpoch})`;
}
