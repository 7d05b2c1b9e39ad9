import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type MachineTime, type ProbeEnd, RollCall, type SilenceRecord } from '../src/internal.js';

const TIMEOUT_MS = 5_000;
const SESSIONS = new Map([[7n, TIMEOUT_MS]]);
const at = (ms: number): MachineTime => ({ wallMs: ms, uptimeMs: ms });
const LOST: ProbeEnd = { wasRefused: false, isOriginal: true, mayBeBusy: false };
const typesOf = (rollCall: RollCall): string[] => rollCall.drain().map(({ type }) => type);

function probing(): RollCall {
  const rollCall = new RollCall({ epoch: 1, sessions: SESSIONS, inherited: undefined, now: at(0) });
  rollCall.look(SESSIONS, at(0));
  expect(typesOf(rollCall)).toEqual(['store', 'probe']);
  return rollCall;
}

describe('a probe', () => {
  it.each<[string, Partial<ProbeEnd>, string[]]>([
    ['that is refused ends the session', { wasRefused: true }, ['expire']],
    ['that is lost is repeated', {}, ['probe']],
    ['that a copy refuses proves nothing', { wasRefused: true, isOriginal: false }, []],
    ['that finds no socket and no pid ends the session', { isOriginal: false, isPidGone: true }, ['expire']],
    ['that is lost is repeated, whatever the pid says', { isPidGone: true }, ['probe']],
    ['that a full queue may have refused is repeated', { wasRefused: true, mayBeBusy: true }, ['probe']],
  ])('%s', (_, facts, types) => {
    const rollCall = probing();
    rollCall.probeEnded(7n, { ...LOST, ...facts });
    expect(typesOf(rollCall)).toEqual(types);
  });

  it('that stands gets no twin, and leaves the timeout to the tracker', () => {
    const rollCall = probing();
    rollCall.look(SESSIONS, at(10 * TIMEOUT_MS));
    expect(typesOf(rollCall)).toEqual([]);
  });

  it('that keeps failing waits for the next look', () => {
    const rollCall = probing();
    for (const types of [['probe'], ['probe'], []]) {
      rollCall.probeEnded(7n, LOST);
      expect(typesOf(rollCall)).toEqual(types);
    }
    rollCall.look(SESSIONS, at(50));
    expect(typesOf(rollCall)).toEqual(['probe']);
  });

  it('of a closed session is not repeated', () => {
    const rollCall = probing();
    rollCall.look([], at(50));
    rollCall.probeEnded(7n, LOST);
    expect(typesOf(rollCall)).toEqual([]);
  });
});

describe('the wait for a session of an earlier server', () => {
  const MISSING = { ...LOST, isOriginal: false };
  const reportsAt = (rollCall: RollCall, ms: number, sessions = SESSIONS): unknown[] => {
    rollCall.look(sessions, at(ms));
    return rollCall.drain().flatMap((effect) => (effect.type === 'report' ? [effect.waits] : []));
  };

  it('is reported once, when its process has had time to connect', () => {
    const rollCall = probing();
    const reports = [1_999, 2_000, 2_050].map((ms) => {
      rollCall.probeEnded(7n, MISSING);
      return reportsAt(rollCall, ms);
    });
    expect(reports).toEqual([[], [[[7n, 3_000]]], []]);
  });

  it('is shorter by the silence that the last server has recorded', () => {
    const inherited: SilenceRecord = { ...at(0), epoch: 1, silences: [[7n, 500]] };
    expect(reportsAt(new RollCall({ epoch: 2, sessions: SESSIONS, inherited, now: at(100) }), 2_100)).toEqual([[[7n, 2_400]]]);
  });

  it.each<[string, (rollCall: RollCall) => unknown]>([
    ['its socket answers', () => {}],
    ['it has connected', (rollCall) => [rollCall.probeEnded(7n, MISSING), rollCall.heard(7n)]],
    ['it is gone, and a slow disk delays its end', (rollCall) => rollCall.probeEnded(7n, { ...LOST, wasRefused: true })],
  ])('is not reported if %s', (_, happen) => {
    const rollCall = probing();
    happen(rollCall);
    expect(reportsAt(rollCall, 3_000)).toEqual([]);
  });
});

/** One start of a server, after a pause. */
interface Run {
  readonly pauseMs: number;
  readonly lengthMs: number;
  readonly answers: boolean;
  /** True for a server that knows no record, and leaves the stored one as it is. */
  readonly isOld: boolean;
  /** The jumps of the two clocks during the pause. At most one of them jumps forward. */
  readonly jumpsMs: readonly [wall: number, uptime: number];
}

/** Returns for how long the session had truly been silent when it was ended, if it was. */
function play(runs: readonly Run[]): number | undefined {
  let [trueMs, answeredAtMs, wallOffMs, uptimeOffMs] = [0, 0, 0, 0];
  let stored: SilenceRecord | undefined;
  const now = (): MachineTime => ({ wallMs: trueMs + wallOffMs, uptimeMs: trueMs + uptimeOffMs });
  const hasExpired = (rollCall: RollCall): boolean => {
    rollCall.look(SESSIONS, now());
    const effects = rollCall.drain();
    for (const effect of effects) if (effect.type === 'store') stored = effect.record;
    return effects.some(({ type }) => type === 'expire');
  };
  for (const [epoch, { pauseMs, lengthMs, answers, isOld, jumpsMs }] of runs.entries()) {
    trueMs += pauseMs;
    wallOffMs += jumpsMs[0];
    uptimeOffMs += jumpsMs[1];
    const rollCall = isOld ? undefined : new RollCall({ epoch, sessions: SESSIONS, inherited: stored, now: now() });
    if (rollCall !== undefined && hasExpired(rollCall)) return trueMs - answeredAtMs;
    trueMs += lengthMs;
    if (answers) {
      rollCall?.heard(7n);
      answeredAtMs = trueMs;
    }
    if (rollCall !== undefined && hasExpired(rollCall)) return trueMs - answeredAtMs;
  }
  return undefined;
}

describe('a silence across several servers', () => {
  const times = { pauseMs: fc.integer({ min: 1, max: 4_000 }), lengthMs: fc.nat(3_000) };

  it('never ends a session before its timeout, whatever servers and clocks do', async () => {
    const jumpsMs = fc.constantFrom<Run['jumpsMs']>([0, 0], [0, 0], [9e6, 0], [-9e6, 0], [0, 9e6], [0, -9e6]);
    const run = fc.record({ ...times, answers: fc.boolean(), isOld: fc.boolean(), jumpsMs });
    await fc.assert(
      fc.property(fc.array(run, { size: 'medium' }), (runs) => (play(runs) ?? TIMEOUT_MS) >= TIMEOUT_MS),
      { numRuns: 2_000 },
    );
  });

  it('ends it once the timeout has passed since the first server that missed it', async () => {
    await fc.assert(
      fc.property(fc.array(fc.record(times), { minLength: 2 }), (runs) => {
        const silentMs = runs.reduce((sum, { pauseMs, lengthMs }, index) => sum + lengthMs + (index > 0 ? pauseMs : 0), 0);
        const ended = play(runs.map((run) => ({ ...run, answers: false, isOld: false, jumpsMs: [0, 0] })));
        expect(ended !== undefined).toBe(silentMs >= TIMEOUT_MS);
      }),
    );
  });
});

describe('the looks may come late', () => {
  const look = (rollCall: RollCall, times: number): void => {
    for (let i = 0; i < times; i++) rollCall.look(SESSIONS, at(0));
  };

  it('only after each session was heard, and its handshake has had time', () => {
    const rollCall = probing();
    look(rollCall, 100);
    expect(rollCall.isSettled).toBe(false);
    rollCall.heard(7n);
    look(rollCall, 1);
    expect(rollCall.isSettled).toBe(false);
    look(rollCall, 100);
    expect(rollCall.isSettled).toBe(true);
  });

  it('only while each session has a probe', () => {
    const rollCall = probing();
    rollCall.heard(7n);
    look(rollCall, 100);
    rollCall.probeEnded(7n, { ...LOST, isOriginal: false });
    expect(rollCall.isSettled).toBe(false);
  });
});
