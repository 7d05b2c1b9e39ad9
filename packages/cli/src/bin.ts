#!/usr/bin/env node
/** The `quorate` command. */
import { raiseHeapGrowth } from './heap-growth.js';
import { main } from './main.js';
import { exitNow, exitSoon, limitStop } from './server-exit.js';
import { serverOutput } from './server-output.js';

/** The exit code after a second signal. */
const INTERRUPTED = 130;

const isServer = process.argv[2] === 'serve';
if (isServer) raiseHeapGrowth();

const stop = new AbortController();
const { stdout, stderr } = isServer ? serverOutput() : process;
const io = { stdin: process.stdin, stdout, stderr, stop: stop.signal };

/** Stops the command gracefully on the first signal, and immediately on the second. */
function onSignal(): void {
  if (stop.signal.aborted) return isServer ? void exitNow(io, INTERRUPTED) : process.exit(INTERRUPTED);
  if (isServer) limitStop(io);
  stop.abort();
}

process.on('SIGINT', onSignal);
process.on('SIGTERM', onSignal);
// The reader of the output may go away, for example a log collector that restarts. Every write then
// emits an error, which would crash the process without a listener. The lines are lost.
for (const output of [process.stdout, process.stderr]) output.on('error', () => {});
void main(process.argv.slice(2), io).then((code) => {
  process.exitCode = code;
  process.off('SIGINT', onSignal);
  process.off('SIGTERM', onSignal);
  if (isServer) exitSoon(io, code);
});
