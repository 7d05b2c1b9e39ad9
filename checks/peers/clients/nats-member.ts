/** One server on NATS, with default options. It tells its parent each status. */

import { connect } from '@nats-io/transport-node';
import { startServer } from '@quorate/node';
import type { EnsembleMedium } from 'quorate';
import { natsMedium } from '../../../examples/src/own-transport/nats-medium.ts';

const [sid, dataDir, broker] = process.argv.slice(2) as [string, string, string];

let connecting: Promise<EnsembleMedium> | undefined;
let connected: EnsembleMedium | undefined;

/** A medium whose `listen` rejects while the broker has never been reached. */
const medium: EnsembleMedium = {
  send: (address, packet) => connected?.send(address, packet),
  async listen(address, onPacket) {
    connecting ??= connect({ servers: broker }).then(natsMedium);
    connected = await connecting.catch((error: unknown) => {
      connecting = undefined;
      throw error;
    });
    return connected.listen(address, onPacket);
  },
};

const tell = (fields: object, message: string): void => void process.send?.({ message, mode: Reflect.get(fields, 'mode') });
process.on('disconnect', () => process.exit());
const server = await startServer({
  sid: Number(sid),
  servers: [1, 2, 3],
  dataDir,
  medium,
  logger: { info: tell, warn: tell, error: tell },
});
await server.ready();
tell({}, 'ready');
