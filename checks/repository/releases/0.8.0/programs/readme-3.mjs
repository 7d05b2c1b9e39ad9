import { EventEmitter } from 'node:events';
import { checkMedium } from 'quorate/testkit/fast-check';

const bus = new EventEmitter();
const { unreached } = await checkMedium(() => ({
  send: (address, packet) => bus.emit(address, packet),
  listen(address, onPacket) {
    bus.on(address, onPacket);
    return () => bus.off(address, onPacket);
  },
}));
console.log(`not tried: ${unreached}`); // → not tried: a broken medium
