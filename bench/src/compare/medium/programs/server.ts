/** A durable server on TCP or on NATS. It answers its `Opening` with its mode, once it serves. */
import { once } from 'node:events';
import { startServer } from '@quorate/node';
import { mediumAt, type Opening } from '../network.js';

const host = '127.0.0.1';

process.on('disconnect', () => process.exit());
const [{ places, place, broker }] = (await once(process, 'message')) as [Opening];
const common = { sid: place.sid, dataDir: place.home };
const server =
  broker === undefined
    ? await startServer({
        ...common,
        servers: places.map(({ sid, quorumPort, electionPort }) => ({ sid, host, quorumPort, electionPort })),
        client: { host, port: place.port },
      })
    : await startServer({ ...common, servers: places.map(({ sid }) => sid), medium: await mediumAt(broker) });
await server.ready();
process.send?.(server.status.mode);
