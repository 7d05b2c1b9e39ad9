import { workerData } from 'node:worker_threads';
import { listenFramed, startServer } from 'quorate/node';
import { realClock as clock, realRandom as random } from 'quorate/ports';
import { framed, multiplexed } from 'quorate/zab';
import { mediumOf } from './medium.mjs';

const { sid, port } = workerData;
const medium = mediumOf(port);
const onError = ({ message }) => console.warn(`server ${sid}: ${message}`);
const bytes = (name) => multiplexed(medium, { name, sid, clock, random, onError });

const server = await startServer({
  sid,
  servers: [{ sid: 1 }, { sid: 2 }, { sid: 3 }],
  dataDir: `data/${sid}`,
  client: false, // no TCP port
  transport: () => framed(bytes('peers'), { sid, clock, random, onViolation: onError }),
});
listenFramed(server, bytes('clients'));
