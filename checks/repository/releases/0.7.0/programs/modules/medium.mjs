import { MessageChannel } from 'node:worker_threads';

export function createHub() {
  const routes = new Map();
  return function newPort() {
    const { port1: near, port2: far } = new MessageChannel();
    near.on('message', ({ address, packet }) => {
      if (packet) routes.get(address)?.postMessage({ address, packet });
      else routes.set(address, near);
    });
    return far;
  };
}

export function mediumOf(port) {
  const listeners = new Map();
  port.on('message', ({ address, packet }) => listeners.get(address)?.(packet));
  return {
    send: (address, packet) => port.postMessage({ address, packet }),
    listen(address, onPacket) {
      listeners.set(address, onPacket);
      port.postMessage({ address });
      return () => listeners.delete(address);
    },
  };
}
