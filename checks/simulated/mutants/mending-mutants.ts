/**
 * How a damaged store is mended, and when its server may vote again
 * (docs/decisions/histories.md#mending).
 */
import type { Mutant } from '../../harness/mutant.ts';

const ANSWERING = 'packages/zab/src/mending/answering.ts';
const LOOKING = 'packages/zab/src/election/looking.ts';
const MENDING = 'packages/zab/src/mending/mending.ts';
const MENDING_STATE = 'packages/zab/src/mending/gaps.ts';
const HISTORY = 'packages/zab/src/history.ts';

export const MENDING_MUTANTS: readonly Mutant[] = [
  {
    id: 'mended-unproven',
    title: 'a gap is filled with txns from a peer without proof that they are the lost ones',
    origin: 'docs/decisions/histories.md#mending',
    rule: 31,
    edits: [
      { file: MENDING_STATE, find: 'found.size > 0 && reached === proof', replace: 'found.size > 0 && reached !== -1 && proof >= 0' },
    ],
  },
  {
    id: 'second-gap-forgotten',
    title: 'a store counts as mended once its first gap is closed',
    origin: 'docs/decisions/histories.md#mending',
    rule: 31,
    edits: [
      { file: MENDING, find: 'state.closed.includes(false)', replace: 'state.closed[0] === false' },
      // Also drop the txns after the second gap. Otherwise the hole is detected at once.
      {
        file: MENDING_STATE,
        find: 'if (!follows(last, zxid)) return undefined;\n    const run',
        replace: 'if (!follows(last, zxid)) break;\n    const run',
      },
    ],
  },
  {
    id: 'vote-before-mended',
    title: 'a server regains its vote before the repair of its store is durable',
    origin: 'docs/decisions/histories.md#mending',
    rule: 31,
    edits: [
      {
        file: HISTORY,
        find: "    this.#order({ type: 'mend', lastZxid",
        replace: "    this.#state.damaged = false;\n    this.#order({ type: 'mend', lastZxid",
      },
    ],
  },
  {
    id: 'end-taken-for-granted',
    title: 'a server that does not know where its log ended does not ask the others',
    origin: 'docs/decisions/histories.md#mending',
    rule: 31,
    edits: [
      {
        file: MENDING,
        find: 'return salvage.endIsKnown || !hasQuorum(config, mayHaveMore);',
        replace: 'return salvage.endIsKnown || mayHaveMore(sid);',
      },
    ],
  },
  {
    id: 'end-told-by-the-forgetful',
    title: 'a server that has lost its store reports that it has no later txns, and is believed',
    origin: 'docs/decisions/histories.md#mending',
    rule: 31,
    edits: [
      {
        file: ANSWERING,
        find: 'if (!durable.marked || (damaged && mending === undefined)) return',
        replace: 'if (!durable.marked && damaged && mending === undefined) return',
      },
    ],
  },
  {
    id: 'end-told-too-early',
    title: 'one of five voters believes that its peers have no later txn, while a leader still counts its old ACK',
    origin: 'docs/decisions/histories.md#mending',
    rule: 60,
    edits: [{ file: MENDING, find: 'state.isQuestionLate = state.areOldAcksVoid;', replace: 'state.isQuestionLate = true;' }],
  },
  {
    id: 'follows-while-mended',
    title: 'a server follows a leader without a vote while its store is being mended',
    origin: 'docs/decisions/histories.md#mending',
    rule: 31,
    edits: [{ file: LOOKING, find: 'if (this.#peer.state.mending?.ordered === true) return this.#unfinalize();', replace: '' }],
  },
];
