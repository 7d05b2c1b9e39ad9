/** A `Medium` over a NATS broker, in which an address is a subject. */
import type { NatsConnection } from '@nats-io/transport-node';
import type { Medium } from 'quorate/zab';

export function natsMedium(nats: NatsConnection): Medium {
  return {
    send: (address, packet) => nats.publish(address, packet),
    listen(address, onPacket) {
      const subscription = nats.subscribe(address, {
        callback: (error, message) => (error ? console.error(error) : onPacket(message.data)),
      });
      return () => subscription.unsubscribe();
    },
  };
}
