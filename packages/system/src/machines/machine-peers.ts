/**
 * The byte channels between the replicas of a machine. Each replica listens on one port.
 * A replica that connects first sends an introduction: its sid and its address
 * (docs/reference/data-formats.md). So the others can connect to a replica that is new to them.
 *
 * The introduction is `QMC`, the byte 1, the sid, the length of the address in one byte, and the
 * address. Frames follow.
 */
import { realClock } from '@quorate/ports';
import { SID_MAX } from '@quorate/protocol/internal';
import type { Config, Sid } from '@quorate/server';
import type { ByteChannel, ByteChannelHandler, ByteTransport } from '@quorate/zab';
import type { SocketHandler } from '@quorate/zab/internal';
import type { Logger } from '../logging/logger.js';
import { MemberPort } from '../net/members/member-port.js';
import { AddressBook } from './address-book.js';
import { isDialable, type StartMachineOptions } from './start-machine-options.js';

/** The first bytes of a connection. The last one is the version of the protocol. */
const MAGIC = Buffer.from('QMC\x01', 'latin1');
const SID_OFFSET = MAGIC.length;
const LENGTH_OFFSET = SID_OFFSET + 1;
const ADDRESS_OFFSET = LENGTH_OFFSET + 1;

export class MachinePeers implements ByteTransport {
  readonly addresses: AddressBook;
  readonly #port: MemberPort;
  readonly #log: Logger;
  readonly #introduction: Uint8Array;
  /** The reason why the last attempt to connect to each replica has failed, if it has. */
  readonly #failures = new Map<Sid, string>();
  #accept: ((channel: ByteChannel) => ByteChannelHandler) | undefined;
  #closed: Promise<void> | undefined;

  constructor(options: StartMachineOptions, peers: ReadonlyMap<Sid, string>, log: Logger) {
    const listen = peers.get(options.sid) as string;
    this.addresses = new AddressBook(peers);
    this.#log = log;
    this.#introduction = Buffer.concat([MAGIC, Uint8Array.of(options.sid, listen.length), Buffer.from(listen, 'latin1')]);
    this.#port = new MemberPort({ ...options, listen }, (channel) => this.#onConnection(channel));
  }

  /** @throws ListenError if the port cannot be bound. */
  listen(): Promise<void> {
    return this.#port.open();
  }

  whyUnreached(sid: Sid): string | undefined {
    return this.#failures.get(sid);
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#accept = accept;
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const address = this.addresses.addressOf(to);
    const onClose = (): void => {
      if (this.#closed === undefined) handler.onClose();
    };
    if (address === undefined) {
      const timer = realClock.setTimer(0, onClose);
      return { send() {}, awaitRoom() {}, close: () => timer.cancel() };
    }
    let isPending = true;
    const giveUp = (reason: string): void => {
      if (!isPending) return;
      isPending = false;
      this.#failures.set(to, `at ${address} (${reason})`);
      this.addresses.onUnreached(to, address);
    };
    const channel = this.#port.connect(address, {
      onBytes: (bytes) => {
        if (isPending) this.#failures.delete(to);
        isPending = false;
        handler.onBytes(bytes);
      },
      onClose: (reason) => {
        giveUp(reason);
        onClose();
      },
    });
    channel.send(this.#introduction);
    return {
      ...channel,
      close: () => {
        giveUp('it has not answered');
        channel.close();
      },
    };
  }

  setConfigs(configs: readonly Config[]): void {
    this.addresses.setConfigs(configs);
  }

  stop(): void {
    void this.close();
  }

  /** Closes the port and all connections. It may be called again. */
  close(): Promise<void> {
    this.#accept = undefined;
    this.#closed ??= this.#port.close();
    return this.#closed;
  }

  /** Reads the introduction and passes on the rest. The timeout of Zab's handshake covers both. */
  #onConnection(channel: ByteChannel): SocketHandler {
    // While the store is being read, connections are refused. The peer tries again within a tick.
    const handler = this.#accept?.(channel);
    if (handler === undefined) channel.close();
    let head: Buffer | undefined = Buffer.alloc(0);
    const onClose = (): void => {
      if (this.#closed === undefined) handler?.onClose();
    };
    return {
      onClose,
      onBytes: (bytes) => {
        if (head === undefined) return handler?.onBytes(bytes);
        head = Buffer.concat([head, bytes]);
        const rest = this.#readIntroduction(head);
        if (rest === 'INCOMPLETE') return;
        head = undefined;
        if (rest !== 'INVALID') return handler?.onBytes(rest);
        this.#log.warn({}, 'a caller was cut off: it is no replica of a machine, or differs in secret or tls');
        channel.close();
        onClose();
      },
    };
  }

  /** Returns the bytes after the introduction. */
  #readIntroduction(head: Buffer): Uint8Array | 'INCOMPLETE' | 'INVALID' {
    if (head.length < ADDRESS_OFFSET) return 'INCOMPLETE';
    const sid = head.readUInt8(SID_OFFSET);
    if (!MAGIC.equals(head.subarray(0, SID_OFFSET)) || sid < 1 || sid > SID_MAX) return 'INVALID';
    const end = ADDRESS_OFFSET + head.readUInt8(LENGTH_OFFSET);
    if (head.length < end) return 'INCOMPLETE';
    const address = head.toString('latin1', ADDRESS_OFFSET, end);
    if (!isDialable(address)) return 'INVALID';
    if (!this.addresses.onAnnounced(sid, address))
      this.#log.warn(
        {},
        `replica ${sid} says that it listens at ${address}, but is dialled at ${this.addresses.addressOf(sid)}: check peers`,
      );
    return head.subarray(end);
  }
}
