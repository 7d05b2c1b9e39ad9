/** A user's store may answer `readLog` with proposals, and with holes. */
import { makeZxid } from '@quorate/protocol';
import type { Run, Storage } from '@quorate/zab';
import { expect, test } from 'vitest';
import { DeliveredLog } from '../src/driver/delivered-log.js';
import { run } from './scenes.js';

test.each<[string, Run[] | undefined, unknown]>([
  ['txns that were not delivered at the start of the read', [run(1, 2, 'b', 'c', 'd'), run(2, 1, 'e')], [run(1, 2, 'b', 'c')]],
  ['a hole', [run(1, 2, 'b'), run(1, 4, 'd')], [run(1, 2, 'b')]],
  ['a hole at its start', [run(1, 3, 'c')], 'TOO_OLD'],
  ['nothing', undefined, 'TOO_OLD'],
])('an answer with %s ends before that', (name, runs, expected) => {
  let applied = name === 'a hole' ? makeZxid(1, 9) : makeZxid(1, 3);
  const readLog: Storage['readLog'] = (_after, _bytesMax, done) => {
    applied = makeZxid(2, 1);
    done(runs);
  };
  const reads: unknown[] = [];
  const log = new DeliveredLog({ log: () => undefined, applied: () => applied }, { readLog } as Storage);
  log.fromStore(makeZxid(1, 1), 1_000, (read) => reads.push(read));
  expect(reads).toEqual([expected]);
});
