/**
 * Translates between a Quorate learner and an Apache leader (classes `Learner`, `Follower`,
 * `Observer` and `LearnerHandler`).
 *
 * An Apache packet carries or acknowledges one txn. Quorate's messages carry runs and are
 * cumulative. So proposals and commits that arrive together become one run and one commit, and an
 * ACK becomes one packet for each proposal that it covers.
 */
import { counterOf, epochOf, JuteReader, JuteWriter, makeZxid, ProtocolError, type Zxid } from '@quorate/protocol';
import { lastZxidOf } from '../../log.js';
import type { Message } from '../../messages.js';
import type { ByteQueue } from '../byte-queue.js';
import { RUN_BYTES_MAX } from '../message-encoder.js';
import type { PacketLink } from './packet-link.js';
import { NO_IDS, PacketType, type QuorumPacket } from './zookeeper-packet.js';
import type { ZookeeperPayloads } from './zookeeper-payloads.js';
import { SnapshotScanner } from './zookeeper-snapshot.js';

export interface ApacheLeaderOptions {
  readonly link: PacketLink;
  readonly payloads: ZookeeperPayloads;
  readonly epoch: number;
  readonly onMessage: (message: Message) => void;
}

/**
 * The record `FileHeader`. An Apache snapshot begins with it in a file, but not on the wire. It is
 * prepended here so that the application recognizes the format.
 */
const SNAPSHOT_FILE_HEADER = Uint8Array.of(0x5a, 0x4b, 0x53, 0x4e, 0, 0, 0, 2, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff);

/** The packet types whose zxid is a position in a history, and so cannot be negative. */
const PLACES: ReadonlySet<number> = new Set([
  ...[PacketType.PROPOSAL, PacketType.INFORM, PacketType.COMMIT],
  ...[PacketType.TRUNC, PacketType.SNAP, PacketType.NEWLEADER],
]);

const SID_BYTES = 8;
const NOTHING = new Uint8Array(0);
const NO_ZXID_TOLD = -1 as Zxid;

/** A run being assembled from single txns. */
interface Gathering {
  readonly type: 'PROPOSAL' | 'INFORM';
  readonly zxid: Zxid;
  readonly payloads: Uint8Array[];
  bytes: number;
}

export class ApacheLeader {
  readonly #options: ApacheLeaderOptions;
  /** The scanner of the snapshot being received, if any. */
  #snapshot: SnapshotScanner | undefined;
  /** True once NEWLEADER has arrived. `#serving` is the same for UPTODATE. */
  #synchronized = false;
  #serving = false;
  #run: Gathering | undefined;
  /** The latest commit that has not been passed to the core. It follows `#run`. */
  #commit: Zxid | undefined;
  #lastCommit = 0 as Zxid;
  #lastZxid = 0 as Zxid;
  /** The end of this server's log, as ACKEPOCH reported it. */
  #reported: Zxid | undefined;
  /** The zxid up to which no more ACKs are owed. */
  #acked = 0 as Zxid;
  /** The tags of the unanswered syncs, oldest first. */
  readonly #syncs: number[] = [];

  constructor(options: ApacheLeaderOptions) {
    this.#options = options;
  }

  send(message: Message): void {
    const { payloads } = this.#options;
    switch (message.type) {
      case 'ACKEPOCH':
        this.#reported = message.lastZxid;
        return this.#send(PacketType.ACKEPOCH, message.lastZxid, epochBytes(message.currentEpoch));
      case 'ACK':
        return this.#acknowledge(message.zxid);
      case 'PING':
        return this.#send(PacketType.PING, message.round as Zxid, payloads.heartbeat(message.payload));
      case 'REQUEST':
        return this.#options.link.send({ type: PacketType.REQUEST, zxid: NO_ZXID_TOLD, ...payloads.request(message.payload) });
      case 'REVALIDATE':
        for (const data of payloads.revalidations(message.payload)) this.#send(PacketType.REVALIDATE, NO_ZXID_TOLD, data);
        return;
      case 'SYNC':
        this.#syncs.push(message.tag);
        return this.#send(PacketType.REQUEST, NO_ZXID_TOLD, payloads.syncRequest());
      default:
        // A learner sends no other messages.
        return;
    }
  }

  /**
   * Sends one ACK per proposal (`Leader.processAck`, `SyncLimitCheck`). Txns that were committed
   * before ACK(NEWLEADER) need none.
   */
  #acknowledge(zxid: Zxid): void {
    if (counterOf(zxid) === 0) {
      this.#send(PacketType.ACK, zxid, null);
      this.#acked = zxid > this.#lastCommit ? zxid : this.#lastCommit;
      return;
    }
    for (let next = this.#acked + 1; next <= zxid; next++) this.#send(PacketType.ACK, next as Zxid, null);
    if (zxid > this.#acked) this.#acked = zxid;
  }

  onPacket({ type, zxid, data }: Omit<QuorumPacket, 'authinfo'>): void {
    if (zxid < 0 && PLACES.has(type)) throw new ProtocolError('BAD_VALUE', 'the zxid of a txn or snapshot is negative');
    switch (type) {
      case PacketType.PROPOSAL:
        return this.#onTxn('PROPOSAL', zxid, data);
      case PacketType.INFORM:
        if (this.#synchronized) return this.#onTxn('INFORM', zxid, data);
        // This txn was committed during synchronization, so it is part of the history.
        this.#onTxn('PROPOSAL', zxid, data);
        return this.#onCommit(zxid);
      case PacketType.COMMIT:
        return this.#onCommit(zxid);
      case PacketType.COMMITANDACTIVATE:
        return this.#onActivate(PacketType.COMMIT, zxid, data ?? NOTHING);
      case PacketType.INFORMANDACTIVATE:
        return this.#onActivate(PacketType.INFORM, zxid, data ?? NOTHING);
      default:
        this.flush();
        return this.#onOther(type, zxid, data ?? NOTHING);
    }
  }

  /**
   * Commits a reconfig txn. A leader that names a successor commits nothing more, and expects its
   * learners to close the channel (`Leader.tryToCommit`).
   */
  #onActivate(type: number, zxid: Zxid, data: Uint8Array): void {
    const leader = new JuteReader(data).longNumber();
    this.onPacket({ type, zxid, data: data.subarray(SID_BYTES) });
    if (leader === this.#options.link.peer) return;
    this.flush();
    this.#passToCore({ type: 'HANDOVER', leader });
  }

  #onTxn(type: Gathering['type'], zxid: Zxid, data: Uint8Array | null): void {
    if (data === null || counterOf(zxid) === 0) throw new ProtocolError('BAD_VALUE', 'a proposal has no data, or has counter 0');
    this.#lastZxid = zxid;
    const payload = this.#options.payloads.txn?.(data) ?? data;
    const run = this.#run;
    if (run !== undefined && run.type === type && zxid === lastZxidOf(run) + 1 && run.bytes + data.length <= RUN_BYTES_MAX) {
      run.payloads.push(payload);
      run.bytes += data.length;
      return;
    }
    this.flush();
    this.#run = { type, zxid, payloads: [payload], bytes: data.length };
  }

  /**
   * Defers a commit. That is safe: commits are cumulative, and once this server serves, other
   * packets flush the commit first.
   */
  #onCommit(zxid: Zxid): void {
    this.#commit = zxid;
    this.#lastCommit = zxid;
  }

  /**
   * Passes the buffered run and commit to the core. Commits wait for UPTODATE: a new leader sends
   * them before a quorum has its history, and one of them could complete a reconfiguration.
   */
  flush(): void {
    const run = this.#run;
    const zxid = this.#serving ? this.#commit : undefined;
    this.#run = undefined;
    if (this.#serving) this.#commit = undefined;
    if (run !== undefined) this.#passToCore({ type: run.type, run: { zxid: run.zxid, payloads: run.payloads } });
    if (zxid !== undefined) this.#passToCore({ type: 'COMMIT', zxid });
  }

  #onOther(type: number, zxid: Zxid, data: Uint8Array): void {
    switch (type) {
      case PacketType.DIFF:
        // The leader sends no COMMIT for the txns that this server already has.
        if (zxid === this.#reported) this.#onCommit(zxid);
        return this.#passToCore({ type: 'DIFF' });
      case PacketType.TRUNC:
        this.#onCommit(zxid);
        return this.#passToCore({ type: 'TRUNC', zxid });
      case PacketType.SNAP:
        this.#snapshot = new SnapshotScanner();
        this.#passToCore({ type: 'SNAP', zxid });
        return this.#passToCore({ type: 'PIECE', bytes: SNAPSHOT_FILE_HEADER, last: false });
      case PacketType.NEWLEADER:
        this.#synchronized = true;
        return this.#passToCore({ type: 'NEWLEADER', epoch: epochOf(zxid) });
      case PacketType.UPTODATE:
        this.#serving = true;
        this.flush();
        this.#send(PacketType.ACK, makeZxid(this.#options.epoch, 0), null);
        return this.#passToCore({ type: 'UPTODATE' });
      case PacketType.PING:
        // An Apache leader accepts nothing else while it waits for ACK(NEWLEADER). It needs no
        // replies to the heartbeats that it sends until then.
        if (this.#serving) this.#passToCore({ type: 'PING', round: Math.max(0, zxid), payload: NOTHING });
        return;
      case PacketType.REVALIDATE:
        return this.#passToCore({ type: 'REVALIDATE', payload: this.#options.payloads.revalidated(data, this.#lastZxid) });
      case PacketType.SYNC: {
        const tag = this.#syncs.shift();
        if (tag === undefined) throw new ProtocolError('BAD_VALUE', 'the leader answered a sync that was not requested');
        return this.#passToCore({ type: 'SYNC', tag });
      }
      default:
        throw new ProtocolError('UNKNOWN_OPCODE', `the leader sent a packet of the unsupported type ${type}`);
    }
  }

  /** Consumes the queued bytes of a snapshot. Returns false if no snapshot is in progress. */
  takeSnapshot(queue: ByteQueue): boolean {
    const scanner = this.#snapshot;
    if (scanner === undefined) return false;
    if (queue.length === 0) return true;
    const length = scanner.scan(queue.peek(queue.length));
    const last = scanner.isComplete;
    if (last) this.#snapshot = undefined;
    this.#passToCore({ type: 'PIECE', bytes: queue.take(length), last });
    return true;
  }

  #send(type: number, zxid: Zxid, data: Uint8Array | null): void {
    this.#options.link.send({ type, zxid, data, authinfo: NO_IDS });
  }

  /** Passes a message to the core, unless the channel has closed. */
  #passToCore(message: Message): void {
    if (!this.#options.link.isClosed) this.#options.onMessage(message);
  }
}

function epochBytes(epoch: number): Uint8Array {
  const writer = new JuteWriter(4);
  writer.int(epoch);
  return writer.finish();
}
