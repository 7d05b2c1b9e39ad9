import type { Medium } from '@quorate/zab';

/** A medium that delivers from inside `send`, and then overwrites the packet. */
export class DirectMedium implements Medium {
  readonly listeners = new Map<string, (packet: Uint8Array) => void>();
  /** Returns how often a packet arrives. It may also change the packet. */
  copiesOf: (packet: Uint8Array, address: string) => number = () => 1;

  readonly send = (address: string, packet: Uint8Array): void => {
    for (let left = this.copiesOf(packet, address); left > 0; left--) this.listeners.get(address)?.(packet);
    new Uint8Array(packet.buffer).fill(0);
  };

  readonly listen = (address: string, onPacket: (packet: Uint8Array) => void): (() => void) => {
    this.listeners.set(address, onPacket);
    return () => this.listeners.delete(address);
  };
}
