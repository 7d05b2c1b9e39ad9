/**
 * Counts what a server does, and answers questions about that on a socket in its working directory.
 * It is loaded with `node --import`, so it measures any build of the command without changing it.
 */
import { createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { Allocations } from './allocations.js';
import { type Answers, PROBE_SOCKET, type Question } from './questions.js';

let trips = 0;
const { notify } = Atomics;
// Each call of a disk thread begins with one notification.
Atomics.notify = ((cells: Int32Array, index: number, count?: number) => {
  trips++;
  return notify(cells, index, count);
}) as typeof notify;

const allocations = new Allocations();

const answers: { readonly [Q in Question]: () => Promise<Answers[Q]> } = {
  async counters() {
    const { user, system } = process.cpuUsage();
    return { cpuUs: user + system, trips, turns: performance.nodeTiming.uvMetricsInfo.loopCount };
  },
  startSampling: () => allocations.start().then(() => null),
  stopSampling: () => allocations.stop(),
};

async function reply(socket: Socket): Promise<void> {
  const question = (await text(socket.iterator({ destroyOnReturn: false }))) as Question;
  socket.end(JSON.stringify(await answers[question]()));
}

createServer({ allowHalfOpen: true }, (socket) => void reply(socket))
  .listen(PROBE_SOCKET)
  .unref();
