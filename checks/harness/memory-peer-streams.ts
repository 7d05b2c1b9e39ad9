/** In-memory `PeerStreams`. The first byte of a stream gives its purpose. */
import type {
  AcceptedStream,
  ByteChannel,
  ByteChannelHandler,
  ByteTransport,
  ChannelPurpose,
  MemoryByteNetwork,
  PeerStreams,
  Sid,
} from '@quorate/zab';

const PURPOSES: readonly ChannelPurpose[] = ['ELECTION', 'LEARNER'];

export class MemoryPeerStreams implements PeerStreams {
  readonly #bytes: ByteTransport;
  /** The identity check of accepted streams. By default it accepts every sid. */
  mayBe: (sid: Sid) => boolean = () => true;

  constructor(network: MemoryByteNetwork, sid: Sid) {
    this.#bytes = network.transport(sid);
  }

  start(accept: (stream: AcceptedStream) => ByteChannelHandler): void {
    this.#bytes.start((channel) => {
      let handler: ByteChannelHandler | undefined;
      return {
        onBytes: (bytes) => {
          if (handler !== undefined) return handler.onBytes(bytes);
          const purpose = PURPOSES[bytes[0] as number] as ChannelPurpose;
          handler = accept({
            purpose,
            mayBe: (sid) => this.mayBe(sid),
            send: (sent) => channel.send(sent),
            awaitRoom: (ready) => channel.awaitRoom(ready),
            close: () => channel.close(),
          });
          if (bytes.length > 1) handler.onBytes(bytes.subarray(1));
        },
        onClose: () => handler?.onClose(),
      };
    });
  }

  open(to: Sid, purpose: ChannelPurpose, handler: ByteChannelHandler): ByteChannel {
    const channel = this.#bytes.open(to, handler);
    channel.send(Uint8Array.of(PURPOSES.indexOf(purpose)));
    return channel;
  }

  stop(): void {
    this.#bytes.stop();
  }
}
