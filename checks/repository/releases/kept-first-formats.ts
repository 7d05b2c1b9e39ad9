/**
 * The data in `0.10.0/first-formats`: queues and a limiter in version 1, and a machine in format 1.
 * Release 0.10.0 wrote it with `compatibleWith` and `formatMax: 1`, and no later one can.
 */
import { defineMachine } from '@quorate/machine';
import { startMachine } from '@quorate/node';
import { freePorts } from '../../harness/free-ports.ts';

/** In format 1, `after` throws. So a replay must leave `begun` changed, and `ended` unchanged. */
export const oven = defineMachine({
  name: 'oven',
  initial: () => ({ begun: [] as string[], ended: [] as string[] }),
  commands: {
    bake(state, dish: string, { after }) {
      state.begun.push(dish);
      after(1_000, 'serve', dish);
      state.ended.push(dish);
    },
    serve: (state, dish: string) => state.ended.push(dish),
  },
});

export async function startOven(dataDir: string) {
  const [port] = await freePorts(1);
  return startMachine(oven, { sid: 1, dataDir, peers: { 1: `127.0.0.1:${port}` } });
}
