/** Turns a seed into a run in which one disk hangs or crawls for good, and the machine goes on. */
import type { Violation } from '@quorate/testkit';
import { type Fault, type MachineRun, replay } from '@quorate/testkit/fast-check';
import * as fc from 'fast-check';
import { ledgerOptions } from './ledger.ts';
import { asViolation, type Outcome, type Place } from './seeds.ts';

const SERVERS = [1, 2, 3];
const CALL_EVERY_MS = 200;

/**
 * The part of the run in which the sound replicas must work. By its beginning, the sick one counts
 * as gone. It outlasts the slowest handler of an effect.
 */
const WATCH = { fromMs: 8_000, toMs: 21_000 };

/** The time of a command on sound disks. The shortest delay of a sick disk is longer. */
const CALL_MS_MAX = 100;

const sickness = fc.record({
  server: fc.constantFrom(...SERVERS),
  atMs: fc.integer({ min: 1_000, max: 2_000 }),
  operation: fc.constantFrom('flush', 'flush', 'flush', 'read', 'snapshot'),
  delayMs: fc.oneof(fc.constant(undefined), fc.integer({ min: 350, max: 1_000 }), fc.integer({ min: 1_000, max: 30_000 })),
  /** A crash at about the same time, which causes an election or makes a server catch up. */
  crash: fc.option(fc.record({ server: fc.constantFrom(...SERVERS), atMs: fc.integer({ min: 500, max: 2_000 }), forMs: fc.nat(1_500) }), {
    freq: 3,
  }),
});

export async function runSickSeed(through: Place, seed: number): Promise<Outcome> {
  const [drawn] = await fc.sample(fc.noBias(sickness), { numRuns: 1, seed });
  const { crash, delayMs, ...stall } = drawn as NonNullable<typeof drawn>;
  const schedule: Fault[] = [{ type: 'stallDisk', ...stall, ...(delayMs !== undefined && { delayMs }) }];
  if (crash !== null) schedule.push({ type: 'crash', ...crash });
  const calls = Array.from({ length: WATCH.toMs / CALL_EVERY_MS }, (_, key) => ({
    atMs: key * CALL_EVERY_MS,
    // After two commands of one replica, the kit has read at both others.
    replica: 1 + ((key >> 1) % SERVERS.length),
    command: 'hold' as const,
    args: { key, from: 'ann', forMs: 50 },
  }));
  const options = { ...ledgerOptions, through, calls, runMs: WATCH.toMs };
  const run = await replay(schedule, options).catch((error: unknown) => asViolation(error).run as MachineRun);
  const sickLane = stall.operation === 'flush' ? `S${stall.server}` : undefined;
  return { run, violation: run.violation ?? standstillOf(run, sickLane), shrink: async () => undefined };
}

function standstillOf({ record, schedule }: MachineRun, sickLane: string | undefined): Violation | undefined {
  const notes = record.events.filter(
    ({ topic, lane, atMs }) => topic === 'note' && lane !== sickLane && atMs >= WATCH.fromMs && atMs < WATCH.toMs,
  );
  const matching = (pattern: RegExp) => notes.filter(({ text }) => pattern.test(text));
  const [submits, results, reads] = [matching(/^submits/), matching(/^hold returns/), matching(/^reads/)];
  const late = submits.find(
    (call) => !results.some(({ lane, atMs }) => lane === call.lane && atMs >= call.atMs && atMs <= call.atMs + CALL_MS_MAX),
  );
  const unread = submits.find((call) => !reads.some(({ lane }) => lane === call.lane));
  // A replica calls its handlers in turn, so the kit's slow calls can keep one name waiting.
  const lastSteps = new Map(matching(/^(handles|fails to handle|has handled)/).map(({ lane, text }) => [lane, text]));
  const isHandling = [...lastSteps.values()].some((text) => !text.startsWith('has handled'));
  const effects = isHandling ? [/^handles/] : [/^handles held/, /^handles refunded/];
  const missing = [/^applies .* from the timer/, ...effects].find((pattern) => matching(pattern).length === 0);
  const message =
    (late && `the command of ${late.lane} at ${late.atMs} ms has waited`) ??
    (unread && `${unread.lane} has answered no read`) ??
    (missing && `no sound replica has an event like ${missing}`);
  return message === undefined ? undefined : { property: 'SoundMajority', message: `${message}, under ${JSON.stringify(schedule)}` };
}
