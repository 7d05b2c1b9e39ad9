/**
 * Translates between a Quorate leader and an Apache follower (classes `LearnerHandler`,
 * `Learner.syncWithLeader`). The leader only transfers its history, and steps down once a quorum
 * has it.
 *
 * A follower must store the history before it raises its epoch, or it could win an election without
 * that history. After DIFF or TRUNC, 3.8.0 raises the epoch first (ZOOKEEPER-4643, 4646). After
 * SNAP, both 3.8.0 and 3.9.4 apply each committed txn, flush a snapshot of the result, and only
 * then raise the epoch. Without a COMMIT, both log a txn only after they have raised it. So txns
 * follow only a snapshot, each with a COMMIT.
 *
 * A quorum may still lack these txns. No client sees them, because UPTODATE is never sent
 * (docs/decisions/servers.md#passing-history).
 *
 * The transfer may take any time, because each piece that the connection takes counts as a
 * heartbeat. After the last one, the follower has initLimit to store the snapshot.
 */
import { JuteReader, JuteWriter, makeZxid, ProtocolError, type Zxid } from '@quorate/protocol';
import type { Run } from '../../log.js';
import type { Message } from '../../messages.js';
import type { PacketLink } from './packet-link.js';
import { NO_IDS, PacketType, type QuorumPacket } from './zookeeper-packet.js';
import type { ZookeeperPayloads } from './zookeeper-payloads.js';
import { SNAPSHOT_SIGNATURE } from './zookeeper-snapshot.js';

export interface ApacheLearnerOptions {
  readonly link: PacketLink;
  readonly payloads: ZookeeperPayloads;
  readonly onMessage: (message: Message) => void;
}

const NONE = -1 as Zxid;
const CANNOT_FOLLOW = 'cannot follow this server, which leads without it';
const HEARTBEAT: Message = { type: 'PING', round: 0, payload: new Uint8Array(0) };

export class ApacheLearner {
  readonly #options: ApacheLearnerOptions;
  /** The zxid of NEWLEADER, once it has been sent. */
  #newLeader = NONE;
  #hasSentSnapshot = false;
  /** The pieces of this server's snapshot collected so far. */
  #snapshot: { readonly zxid: Zxid; readonly pieces: Uint8Array[] } | undefined;
  /** The calls that wait for the end of the snapshot being sent. */
  #waiting: (() => void)[] | undefined;

  constructor(options: ApacheLearnerOptions) {
    this.#options = options;
  }

  send(message: Message): void {
    if (this.#waiting !== undefined) {
      this.#waiting.push(() => this.send(message));
      return;
    }
    switch (message.type) {
      case 'DIFF':
        return this.#send(PacketType.DIFF, makeZxid(0, 0));
      case 'TRUNC':
        return this.#send(PacketType.TRUNC, message.zxid);
      case 'PROPOSAL':
        return this.#sendTxns(message.run);
      case 'NEWLEADER':
        this.#newLeader = makeZxid(message.epoch, 0);
        return this.#send(PacketType.NEWLEADER, this.#newLeader);
      case 'SNAP':
        this.#snapshot = { zxid: message.zxid, pieces: [] };
        return;
      case 'PIECE':
        this.#snapshot?.pieces.push(message.bytes);
        if (message.last) this.#beginSnapshot();
        return;
      case 'UPTODATE':
        return this.#fail(CANNOT_FOLLOW);
      default:
        // An Apache follower fails on a heartbeat before its history. It needs no other message.
        return;
    }
  }

  /** Works like `Channel.awaitRoom`. There is no room until the whole snapshot is sent. */
  awaitRoom(ready: () => void): void {
    if (this.#waiting === undefined) this.#awaitReading(ready);
    else this.#waiting.push(() => this.#awaitReading(ready));
  }

  /** Waits for room. The follower sends nothing while it reads, so room counts as its heartbeat. */
  #awaitReading(ready: () => void): void {
    this.#options.link.awaitRoom(() => {
      ready();
      if (!this.#options.link.isClosed) this.#options.onMessage(HEARTBEAT);
    });
  }

  #sendTxns({ zxid, payloads }: Run): void {
    if (this.#newLeader !== NONE) return this.#fail(CANNOT_FOLLOW);
    if (!this.#hasSentSnapshot) return this.#fail('gets txns only after a snapshot: a transport that wraps this one must pass on isApache');
    const { txnForApache = (payload: Uint8Array) => payload } = this.#options.payloads;
    for (const [i, payload] of payloads.entries()) {
      this.#send(PacketType.PROPOSAL, (zxid + i) as Zxid, txnForApache(payload));
      this.#send(PacketType.COMMIT, (zxid + i) as Zxid);
    }
  }

  /** Converts and sends the snapshot. The conversion to Apache's format needs all pieces. */
  #beginSnapshot(): void {
    const { payloads } = this.#options;
    const { zxid, pieces } = this.#snapshot as { zxid: Zxid; pieces: Uint8Array[] };
    this.#snapshot = undefined;
    if (payloads.snapshotForApache === undefined) return this.#fail('needs a snapshot in a format that is not known here');
    this.#send(PacketType.SNAP, zxid);
    this.#hasSentSnapshot = true;
    this.#waiting = [];
    this.#sendSnapshot(payloads.snapshotForApache(pieces, zxid)[Symbol.iterator]());
  }

  #sendSnapshot(pieces: Iterator<Uint8Array>): void {
    const { link } = this.#options;
    const piece = pieces.next();
    if (piece.done !== true) {
      link.sendRaw(piece.value);
      return this.#awaitReading(() => this.#sendSnapshot(pieces));
    }
    const writer = new JuteWriter();
    writer.string(SNAPSHOT_SIGNATURE);
    link.sendRaw(writer.finish());
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    for (const call of waiting) call();
  }

  onPacket({ type, zxid, data }: QuorumPacket): void {
    if (zxid < 0) throw new ProtocolError('BAD_VALUE', 'the follower sent a negative zxid');
    if (type === PacketType.ACKEPOCH) {
      const currentEpoch = new JuteReader(data ?? new Uint8Array(0)).int();
      this.#options.onMessage({ type: 'ACKEPOCH', currentEpoch, lastZxid: zxid });
    } else if (type === PacketType.ACK) {
      this.#onAck(zxid);
    }
  }

  #onAck(zxid: Zxid): void {
    if (this.#newLeader === NONE) throw new ProtocolError('BAD_VALUE', 'the follower sent ACK before it was sent NEWLEADER');
    if (zxid === this.#newLeader) this.#options.onMessage({ type: 'ACK', zxid });
  }

  #send(type: number, zxid: Zxid, data: Uint8Array | null = null): void {
    this.#options.link.send({ type, zxid, data, authinfo: NO_IDS });
  }

  #fail(what: string): void {
    this.#options.link.fail({ rule: 'OTHER_VERSION', message: `server ${this.#options.link.peer} is Apache's and ${what}` });
  }
}
