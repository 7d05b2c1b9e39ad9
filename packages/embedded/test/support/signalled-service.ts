/** A process with two members and the listener that its argument names. It prints what happens. */
import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { onSignals } from '../../src/join/signals.ts';

const [signal, listener] = process.argv.slice(2) as [NodeJS.Signals, string];
const print = (event: string): void => void writeSync(1, `${event} `);

const stops = [0, 20].map((closingMs) => {
  let hasRetired = false;
  let closed: Promise<void> | undefined;
  return onSignals({
    async retire() {
      if (!hasRetired) print('retire');
      hasRetired = true;
    },
    close: () => (closed ??= sleep(closingMs).then(() => print('closed'))),
  });
});

/** Ends the process as if it had no listener, unless another listener is there to decide. */
function raiseIfAlone(): void {
  if (process.listenerCount(signal) > 1) return;
  process.off(signal, raiseIfAlone).kill(process.pid, signal);
}

async function shutDown(): Promise<void> {
  await sleep(100);
  print('drained');
  if (listener !== 'raises after closing') process.exit(0);
  for (const stop of stops) stop();
  process.kill(process.pid, signal);
}

if (listener.includes('signal-exit')) process.on(signal, raiseIfAlone);
if (listener.includes('own') || listener.includes('raises')) process.once(signal, () => void shutDown());
setInterval(() => {}, 1_000);
process.kill(process.pid, signal);
