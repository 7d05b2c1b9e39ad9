/** Section I: a store that goes back. The level of each mutant names its scenario. */
import type { Mutant } from '../../harness/mutant.ts';

const ORIGIN = 'Quorate 0.3.0';

export const GONE_BACK_MUTANTS: readonly Mutant[] = [
  {
    id: 'receipt-trusted',
    title: 'another version of the receipt counts as proof that the txn was performed',
    origin: ORIGIN,
    level: 'gone-back counter',
    edits: [
      {
        file: 'packages/recipes/src/parts/receipt.ts',
        find: "if (error.code === 'BAD_VERSION') this.#discard(path);",
        replace: "if (error.code === 'BAD_VERSION') return void this.#version++;",
      },
    ],
    expects: 'Effect',
  },
  {
    id: 'version-outlives-connection',
    title: 'an update is written over a version that an earlier connection has shown',
    origin: ORIGIN,
    level: 'gone-back shared-value',
    edits: [
      {
        file: 'packages/recipes/src/values/cell.ts',
        find: '...alongside], now.connection, checkContent);',
        replace: '...alongside], undefined, checkContent);',
      },
    ],
    test: { file: 'packages/recipes/test/gone-back.test.ts', name: 'an update does not overwrite another value of the same version' },
    survives: 'rare: others must reach the same version between the read and the write of one update',
  },
  {
    id: 'ephemerals-unaudited',
    title: 'a session keeps the ephemerals that have come back',
    origin: ORIGIN,
    level: 'gone-back lock',
    edits: [{ file: 'packages/client/src/session-holder.ts', find: 'auditsEphemerals: true', replace: 'auditsEphemerals: false' }],
    expects: 'Progress',
  },
  {
    id: 'ephemeral-suspected',
    title: 'an ephemeral whose create was not answered counts as one that has come back',
    origin: 'this code',
    level: 'recipe lock',
    edits: [
      { file: 'packages/client/src/machine/ephemeral-audit.ts', find: ' && reply.response.stat.czxid <= this.#knownUpTo', replace: '' },
    ],
    expects: 'NoFalseAlarm',
  },
  {
    id: 'loop-trusts-watch',
    title: 'a loop over a znode waits for its watch on a new connection',
    origin: ORIGIN,
    level: 'gone-back views',
    edits: [
      {
        file: 'packages/client/src/high-level/follow.ts',
        find: "state !== 'CONNECTING' && watcher()",
        replace: 'isFinal(state) && watcher()',
      },
    ],
    expects: 'View',
  },
  {
    id: 'cache-only-forwards',
    title: 'a cache ignores a znode with a lower zxid',
    origin: ORIGIN,
    level: 'gone-back views',
    edits: [
      {
        file: 'packages/client/src/high-level/subtree-cache.ts',
        find: '    if (node.stat.czxid !== previous.stat.czxid) {',
        replace: '    if (node.stat.mzxid < previous.stat.mzxid) return;\n    if (node.stat.czxid !== previous.stat.czxid) {',
      },
    ],
    expects: 'View',
  },
  {
    id: 'history-checked-once',
    title: 'a replica checks the history of its log only in a new session',
    origin: ORIGIN,
    level: 'gone-back machine',
    edits: [
      {
        file: 'packages/machine/src/znodes/log-session.ts',
        find: 'once: onceOn(this.#access.client) };\n      this.#hasJoined = false;',
        replace: 'once: onceOn(this.#access.client) };',
      },
    ],
    test: {
      file: 'packages/machine/test/znodes.test.ts',
      name: 'stop a replica whose session survives a restore, if the log is then longer',
    },
  },
];
