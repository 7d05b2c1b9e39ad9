/**
 * Fails a test file that writes to the console or emits a process warning. A test catches the
 * warnings that it expects by the functions of warnings.ts.
 *
 * A warning that a busy computer can cause is printed, but fails nothing. This file does not see
 * what threads and child processes print.
 */
import { format } from 'node:util';
import { afterAll, expect } from 'vitest';

/**
 * The tests that run servers on the real clock. Those may rightly warn of a blocked event
 * loop, a slow disk, or anything that follows from a timeout.
 */
const REAL_TIME = [
  /\/packages\/(cli|connect|dashboard|embedded|node|quorate|service|system)\//,
  /\/packages\/testkit\/.*(suite|medium)/,
  /\/checks\/(?!simulated)/,
];

/** The contract suites measure real time, also if they test something in virtual time. */
const SLOW_SUITE = /took longer than timeoutMs|in case the computer was busy|a timer keeps the process alive/;

/** The warnings that depend on the version of Node. */
const FROM_NODE = /DeprecationWarning|ExperimentalWarning/;

const file = (expect.getState().testPath ?? '').replaceAll('\\', '/');
const printed: string[] = [];

function noting(print: (...parts: never[]) => void): (...parts: unknown[]) => void {
  return (...parts) => {
    const text = format(...parts);
    if (!SLOW_SUITE.test(text) && !FROM_NODE.test(text)) printed.push(`${expect.getState().currentTestName ?? 'outside a test'}: ${text}`);
    print(...(parts as never[]));
  };
}

const { debug, log, info, warn, error } = console;
const { emitWarning } = process;
Object.assign(console, { debug: noting(debug), log: noting(log), info: noting(info) });
if (!REAL_TIME.some((pattern) => pattern.test(file))) {
  Object.assign(console, { warn: noting(warn), error: noting(error) });
  process.emitWarning = noting(emitWarning);
}

afterAll(() => {
  Object.assign(console, { debug, log, info, warn, error });
  process.emitWarning = emitWarning;
  if (printed.length > 0)
    throw new Error(['a test must print nothing. If it should warn, call expectWarnings in it', ...printed].join('\n  '));
});
