import { fork } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';

const PROGRAM = new URL('support/signalled-service.ts', import.meta.url);
const FROM_SOURCE = ['--import', new URL('../../../scripts/from-source.mjs', import.meta.url).href];

test.runIf(IS_POSIX).concurrent.each<[NodeJS.Signals, string, string, number | string]>([
  ['SIGTERM', 'no listener', 'closed closed', 143],
  ['SIGINT', 'no listener', 'closed closed', 130],
  ['SIGTERM', 'a listener like signal-exit', 'retire retire closed closed', 143],
  ['SIGINT', 'its own listener', 'retire retire drained', 0],
  ['SIGTERM', 'its own listener, and one like signal-exit', 'retire retire drained', 0],
  ['SIGTERM', 'raises after closing', 'retire retire drained', 'SIGTERM'],
])('%s in a service with %s: %s', async (signal, listener, events, status) => {
  const child = fork(PROGRAM, [signal, listener], { execArgv: FROM_SOURCE, stdio: ['ignore', 'pipe', 'inherit', 'ipc'] });
  const [output, [code, killedBy]] = await Promise.all([text(child.stdout as NodeJS.ReadableStream), once(child, 'exit')]);
  expect([output.trim(), code ?? killedBy]).toEqual([events, status]);
});
