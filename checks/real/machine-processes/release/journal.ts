/** The machine that replicas of both releases run. It stores values of every kind. */
import { defineMachine, type StateCodec } from '@quorate/machine';

/** Values that both releases accept, and must digest alike. */
export const VALUES: readonly unknown[] = [
  ...[null, undefined, true, 0, -0, -7, 2 ** 53, 0.1, Number.NaN, Number.POSITIVE_INFINITY, -(10n ** 30n)],
  ...['', 'é€😀', '\ufeff', '\ud800', 'x'.repeat(3_000), new Date(7), new Uint8Array([1, 2]), Buffer.from('ab'), [], {}],
  ...[new Map([[{ a: 1 }, new Set([1, 'b'])]]), Object.assign(Object.create(null), { a: [1, [2]] }), { 2: 'b', 1: 'a', z: undefined }],
];

/** Makes the values that the release refuses. */
export const NOVELTIES = {
  hole: () => Object.assign([], { 2: 'x' }),
  depth: () => Array.from({ length: 10_001 }).reduce((next) => ({ next }), null),
  regExp: () => /a+/gu,
  floats: () => Float64Array.of(0.5),
  error: () => new RangeError('stored'),
};
export type Novelty = keyof typeof NOVELTIES;

interface State {
  /** The number of times that each entry was written. */
  readonly counts: Map<number, number>;
  readonly recent: unknown[];
  readonly novelties: unknown[];
  rung: number;
  failures: number;
}

export interface Traits {
  readonly hasCodec?: boolean;
  /** The part in which `slip` differs from that of a sound replica. */
  readonly slips?: 'result' | 'state';
  /** The commands of version 2; absent for version 1. */
  readonly second?: 'without ring' | 'with ring';
}

const RECENT_MAX = 40;

/** A machine with this codec keeps only its numbers. */
const CODEC: StateCodec<State> = {
  encode: ({ counts, rung, failures }) => [Buffer.from(JSON.stringify({ counts: [...counts], rung, failures }))],
  decode([bytes = new Uint8Array()]) {
    const { counts, rung, failures } = JSON.parse(Buffer.from(bytes).toString());
    return { counts: new Map(counts), recent: [], novelties: [], rung, failures };
  },
};

/** @param onWrite gets the index of each `write` that the replica runs. */
export function journalOf(traits: Traits, onWrite: (index: number) => void): ReturnType<typeof firstVersionOf> {
  const previous = firstVersionOf(traits, onWrite);
  if (traits.second === undefined) return previous;
  const commands = { ...previous.commands };
  if (traits.second === 'without ring') Reflect.deleteProperty(commands, 'ring');
  return { ...previous, version: 2, previous, commands };
}

function firstVersionOf({ hasCodec = false, slips }: Traits, onWrite: (index: number) => void) {
  return defineMachine({
    name: 'journal',
    initial: (): State => ({ counts: new Map(), recent: [], novelties: [], rung: 0, failures: 0 }),
    codec: hasCodec ? CODEC : undefined,
    commands: {
      write({ counts, recent }, { entry, value }: { entry: number; value: unknown }, { now, random, index }) {
        onWrite(index);
        counts.set(entry, (counts.get(entry) ?? 0) + 1);
        const record = { value, at: new Date(now), luck: random(), index };
        if (!hasCodec) recent[entry % Math.min(RECENT_MAX, recent.length + 1)] = [record, record];
        return [record, record];
      },
      fail(state) {
        throw Object.assign(new RangeError(`failure ${++state.failures}`), { pattern: NOVELTIES.regExp() });
      },
      ignore(_state, _ballast: Uint8Array) {},
      give: (_state, novelty: Novelty): unknown => NOVELTIES[novelty](),
      store: ({ novelties }, novelty: Novelty) => novelties.push(NOVELTIES[novelty]()),
      submitter: (_state, _args: undefined, { replica }) => replica,
      remind(state, _args: undefined, { after }) {
        state.failures++;
        after(20, 'ring');
        state.failures--;
      },
      watch: (_state, _args: undefined, { monitor }) => monitor('ring'),
      ring(state, _args: undefined, { emit }) {
        emit('rung', ++state.rung);
      },
      slip(state) {
        if (slips === 'state') state.failures++;
        return slips === 'result';
      },
    },
  });
}
