/** Servers, machines and instances of `joinEnsemble` all explain a series of failed elections. */
import { readFileSync } from 'node:fs';
import type { Server } from '@quorate/server';
import type { NoLeaderReasons, Replica } from '@quorate/zab';
import { expect, test } from 'vitest';
import type { Directory } from '../../packages/embedded/src/join/core/directory.ts';
import { whyNoLeader } from '../../packages/embedded/src/join/core/explanations.ts';
import { obstacleOf } from '../../packages/machine/src/zab/obstacle.ts';
import { waitingText } from '../../packages/system/src/logging/waiting-text.ts';
import { HANGS, TimedEnsemble } from '../../packages/zab/test/support/timed-ensemble.ts';

/** Returns a voter after a series of elections, in which no connection reached the winner. */
function afterFailures({ restarts }: { readonly restarts: boolean }): Replica {
  const ensemble = new TimedEnsemble();
  ensemble.delayMs = () => HANGS;
  ensemble.replica(3).stop();
  if (restarts) ensemble.start(3);
  ensemble.clock.advance(60_000);
  return ensemble.replica(1);
}

test('a server logs the line of the manual', () => {
  const text = waitingText(afterFailures({ restarts: true }).noLeaderReasons as NoLeaderReasons, 3);
  const page = readFileSync(new URL('../../docs/operating/network-failures.md', import.meta.url), 'utf8');
  expect(`no leader: ${text}`).toBe(/^no leader: elections.*/m.exec(page)?.[0]);
});

test('a machine says whom it hears', () => {
  expect(obstacleOf(afterFailures({ restarts: false }), undefined)).toMatch(/keep failing.* from replica 2, but not from replica 3\./);
});

test('an instance says whom it hears', () => {
  const { sid, status, slowDisks, noLeaderReasons, config } = afterFailures({ restarts: false });
  const directory: Pick<Directory, 'isPresent' | 'greetingOf'> = { isPresent: () => true, greetingOf: () => undefined };
  const text = whyNoLeader({ sid, status, slowDisks, noLeaderReasons } as Server, config, directory as Directory, true);
  expect(text).toMatch(/keep failing.* from voter 2, but not from voter 3\./);
});
