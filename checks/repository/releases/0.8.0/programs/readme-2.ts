import { EventEmitter } from 'node:events';
import { Ensemble } from 'quorate';

const bus = new EventEmitter(); // your network
const ensemble = await Ensemble.start({
  servers: 3,
  medium: {
    send: (address, packet) => bus.emit(address, packet),
    listen(address, onPacket) {
      bus.on(address, onPacket);
      return () => bus.off(address, onPacket);
    },
  },
});
const client = await ensemble.connect();
console.log((await client.create('/hello')).path); // → /hello
await ensemble.close();

export {};
