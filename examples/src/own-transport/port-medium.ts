/** A `Medium` over message ports. Each thread has one port to a hub, which passes packets on. */
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Medium } from 'quorate/zab';

/** A packet for an address, or without one the wish to get that address's packets. */
interface Envelope {
  readonly address: string;
  readonly packet?: Uint8Array;
}

export class Hub {
  readonly #routes = new Map<string, MessagePort>();

  /** Returns a new port, which may be moved to another thread. */
  connect(): MessagePort {
    const { port1: near, port2: far } = new MessageChannel();
    near.on('message', (envelope: Envelope) => {
      if (envelope.packet === undefined) this.#routes.set(envelope.address, near);
      else this.#routes.get(envelope.address)?.postMessage(envelope);
    });
    return far;
  }
}

export function portMedium(port: MessagePort): Medium {
  const listeners = new Map<string, (packet: Uint8Array) => void>();
  port.on('message', ({ address, packet }: Required<Envelope>) => listeners.get(address)?.(packet));
  return {
    send: (address, packet) => port.postMessage({ address, packet }),
    listen(address, onPacket) {
      listeners.set(address, onPacket);
      port.postMessage({ address });
      return () => listeners.delete(address);
    },
  };
}
