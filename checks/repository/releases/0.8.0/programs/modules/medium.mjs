import { BroadcastChannel } from 'node:worker_threads';

export const medium = {
  send(address, packet) {
    const channel = new BroadcastChannel(address);
    channel.postMessage(packet);
    channel.close();
  },
  listen(address, onPacket) {
    const channel = new BroadcastChannel(address);
    channel.onmessage = ({ data }) => onPacket(data);
    return () => channel.close();
  },
};
