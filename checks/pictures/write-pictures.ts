/** Writes the pictures that the browser examines. It is bundled with the mutant of `main.ts`. */
import { writeFileSync } from 'node:fs';
import { picture, type RunRecord, simulate } from '@quorate/testkit';
import { MARKUP_RECORD } from './markup-record.ts';

const SEEDS_MAX = 2000;

/** Finds a run that fails at a client's `create`, which is easier to read than a session's txn. */
function findEarlyCommit(): RunRecord {
  const knobs = { clients: 1, observers: 0, weights: undefined, runMs: 1, coreOnly: false, logDisks: false, framed: false };
  for (let seed = 1; seed <= SEEDS_MAX; seed++) {
    const { record } = simulate({ seed, servers: 5, knobs, onlyFaults: new Set(), record: true });
    if (record?.violation?.property !== 'QuorumDurability') continue;
    const commit = record.events[record.violation.after ?? 0];
    const txn = record.txns?.at(-1);
    const isAlone = record.events.every(({ zxids }) => zxids === undefined || zxids[0] === zxids[1]);
    const isAtLeader = record.events.some(({ lane, state }) => lane === commit?.lane && state?.role === 'leader');
    if (
      isAlone &&
      isAtLeader &&
      record.faults?.length === 0 &&
      /^create2? /.test(txn?.text ?? '') &&
      record.events[txn?.request ?? 0]?.to === commit?.lane
    )
      return record;
  }
  throw new Error(`none of ${SEEDS_MAX} seeds commits a create too early`);
}

writeFileSync('early-commit.html', picture(findEarlyCommit()));
writeFileSync('markup.html', picture(MARKUP_RECORD));
