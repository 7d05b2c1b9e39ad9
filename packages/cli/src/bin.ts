#!/usr/bin/env node
/** The `quorate` command. */
import { raiseHeapGrowth } from './heap-growth.js';
import { main } from './main.js';

if (process.argv[2] === 'serve') raiseHeapGrowth();

const stop = new AbortController();

/** Stops the command gracefully on the first signal, and immediately on the second. */
function onSignal(): void {
  if (stop.signal.aborted) process.exit(130);
  stop.abort();
}

process.on('SIGINT', onSignal);
process.on('SIGTERM', onSignal);
const { stdin, stdout, stderr } = process;
// The reader of the output may go away, for example a log collector that restarts. Every write then
// emits an error, which would crash the process without a listener. The lines are lost.
for (const output of [stdout, stderr]) output.on('error', () => {});
void main(process.argv.slice(2), { stdin, stdout, stderr, stop: stop.signal }).then((code) => {
  process.exitCode = code;
  process.off('SIGINT', onSignal);
  process.off('SIGTERM', onSignal);
});
