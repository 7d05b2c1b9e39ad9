import { EventEmitter } from 'node:events';
import { Ensemble } from 'quorate';
import { realClock as clock, realRandom as random } from 'quorate/ports';
import { framed, multiplexed } from 'quorate/zab';

const bus = new EventEmitter(); // your network
const ensemble = await Ensemble.start({
  servers: 3,
  tickTimeMs: 200, // longer than a round trip
  transport(sid) {
    // for server 1, 2 or 3
    const channels = multiplexed(
      {
        send: (address, packet) => bus.emit(address, packet),
        listen(address, onPacket) {
          bus.on(address, onPacket);
          return () => bus.off(address, onPacket);
        },
      },
      { name: 'peers', sid, clock, random, onError: console.warn },
    );
    return framed(channels, { sid, clock, random });
  },
});
const client = await ensemble.connect();
console.log((await client.create('/hello')).path); // → /hello
await ensemble.close();

export {};
