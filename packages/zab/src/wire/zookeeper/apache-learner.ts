/**
 * Translates between a Quorate leader and an Apache follower (classes `LearnerHandler`,
 * `Learner.syncWithLeader`). The leader only transfers its history, and steps down once a quorum
 * has it.
 *
 * An Apache follower logs the proposals of a DIFF after NEWLEADER, and acknowledges each once it is
 * on disk. Its ACK(NEWLEADER) does not wait for them (ZOOKEEPER-4646). So that ACK is withheld from
 * the core until all proposals are acknowledged. No COMMIT is sent, so the follower never shows a
 * client a txn that a quorum may lack.
 *
 * The follower votes with these txns in its next election only if it has served
 * (`ZooKeeperServer.canShutdown`). So it is also sent UPTODATE, and the channel stays open until it
 * has acknowledged that.
 */
import { counterOf, JuteReader, JuteWriter, makeZxid, ProtocolError, type Zxid } from '@quorate/protocol';
import { lastZxidOf } from '../../log.js';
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

export class ApacheLearner {
  readonly #options: ApacheLearnerOptions;
  /** The zxid of NEWLEADER, once it has been sent. */
  #newLeader = NONE;
  #lastProposed = NONE;
  /** The last handshake message that the follower has acknowledged. */
  #stage: 'JOINING' | 'NEWLEADER' | 'UPTODATE' = 'JOINING';
  #lastAcked = NONE;
  #toldToServe = false;
  /** The pieces of this server's snapshot collected so far. */
  #snapshot: { readonly zxid: Zxid; readonly pieces: Uint8Array[] } | undefined;
  /** The messages queued behind the snapshot being sent. */
  #waiting: Message[] | undefined;

  constructor(options: ApacheLearnerOptions) {
    this.#options = options;
  }

  send(message: Message): void {
    if (this.#waiting !== undefined) {
      this.#waiting.push(message);
      return;
    }
    switch (message.type) {
      case 'DIFF':
        return this.#send(PacketType.DIFF, makeZxid(0, 0));
      case 'TRUNC':
        return this.#send(PacketType.TRUNC, message.zxid);
      case 'PROPOSAL': {
        const { zxid, payloads } = message.run;
        const { txnForApache = (payload: Uint8Array) => payload } = this.#options.payloads;
        payloads.forEach((payload, i) => this.#send(PacketType.PROPOSAL, (zxid + i) as Zxid, txnForApache(payload)));
        this.#lastProposed = lastZxidOf(message.run);
        return;
      }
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
        return this.#fail('cannot follow this server, which leads without it');
      default:
        // An Apache follower fails on a heartbeat before its history. It needs no other message.
        return;
    }
  }

  /** Converts and sends the snapshot. The conversion to Apache's format needs all pieces. */
  #beginSnapshot(): void {
    const { payloads } = this.#options;
    const { zxid, pieces } = this.#snapshot as { zxid: Zxid; pieces: Uint8Array[] };
    this.#snapshot = undefined;
    if (payloads.snapshotForApache === undefined) return this.#fail('needs a snapshot in a format that is not known here');
    this.#send(PacketType.SNAP, zxid);
    this.#waiting = [];
    this.#sendSnapshot(payloads.snapshotForApache(pieces, zxid)[Symbol.iterator]());
  }

  #sendSnapshot(pieces: Iterator<Uint8Array>): void {
    const { link } = this.#options;
    const piece = pieces.next();
    if (piece.done !== true) {
      link.sendRaw(piece.value);
      return link.awaitRoom(() => this.#sendSnapshot(pieces));
    }
    const writer = new JuteWriter();
    writer.string(SNAPSHOT_SIGNATURE);
    link.sendRaw(writer.finish());
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    for (const message of waiting) this.send(message);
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
    if (counterOf(zxid) > 0) this.#lastAcked = zxid;
    else this.#stage = this.#toldToServe ? 'UPTODATE' : 'NEWLEADER';
    if (this.#stage === 'UPTODATE') return this.#options.onMessage({ type: 'ACK', zxid: this.#newLeader });
    if (this.#stage === 'JOINING' || this.#toldToServe || this.#lastAcked < this.#lastProposed) return;
    this.#toldToServe = true;
    this.#send(PacketType.UPTODATE, this.#newLeader);
  }

  #send(type: number, zxid: Zxid, data: Uint8Array | null = null): void {
    this.#options.link.send({ type, zxid, data, authinfo: NO_IDS });
  }

  #fail(what: string): void {
    this.#options.link.fail({ rule: 'OTHER_VERSION', message: `server ${this.#options.link.peer} is Apache's and ${what}` });
  }
}
