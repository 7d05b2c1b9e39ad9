import { realClock, SeededRandom } from '@quorate/ports';
import { checkByRules, checkFunction, checkOption, checkOptions, checkWhole, type OptionRule } from '@quorate/protocol/internal';
import { checkEnsembleMedium, MEDIUM_TIMEOUT_MS, PACKET_BYTES_DEFAULT, PACKET_HEADER_BYTES, WINDOW_BYTES } from '@quorate/zab/internal';
import * as fc from 'fast-check';
import type { EnsembleMedium } from 'quorate';
import { ContractError } from '../monitors/contract-error.js';
import { addressClauses, loadClauses, outlastsOutages, reachable } from '../suites/medium/medium-clauses.js';
import { ENDS, MEDIUM_RULES, MediumProbe, type TestedMedium } from '../suites/medium/medium-probe.js';
import { runEnsemble, runSuites } from '../suites/medium/on-medium.js';
import { lettersFor, withCommas } from '../suites/medium/test-packets.js';
import { randomBytes } from '../suites/random-bytes.js';

/** @inline */
interface CheckMediumOptions {
  /** Breaks the network, for example by killing the broker. If absent, no outage is tried. */
  readonly breakMedium?: (() => unknown) | undefined;
  /**
   * Repairs the network. Required with `breakMedium`. Each of the two is called twice. After a
   * repair, the adapter must renew exactly those listenings that have not ended.
   */
  readonly mendMedium?: (() => unknown) | undefined;
  /** The number of runs of each property; 30 if absent. */
  readonly runs?: number | undefined;
  /** The seed of the packets; a new one each time if absent. */
  readonly seed?: number | undefined;
  /**
   * The longest wait for a packet; the medium's `timeoutMs` if absent. After an outage it is
   * fourfold, and after the second one eightfold.
   */
  readonly timeoutMs?: number | undefined;
}

const RULES: Record<keyof CheckMediumOptions, OptionRule> = {
  breakMedium: checkFunction,
  mendMedium: checkFunction,
  runs: (name, value) => checkWhole(name, value, 1, 1e6),
  seed: (name, value) => checkOption(Number.isInteger(value), name, 'an integer', value),
  timeoutMs: (name, value) => checkWhole(name, value, 1, 1e9),
};

const RUNS = 30;
/** The multiple of the timeout after which shrinking ends. */
const SHRINK_TIMEOUTS = 10;
/**
 * The share of lost packets at which most joins fail, because each needs a dozen packets in a row.
 */
const LOSS_MAX = 0.15;

/**
 * Tests an adapter for the option `medium`, in real time: docs/primitives/own-network.md. It first
 * tries `send` and `listen` themselves, and shrinks a failure to one sentence. Then it runs the
 * suites for peers and clients, and an ensemble. It closes none of your connections.
 *
 * Its addresses have random letters before the last dot. Repeated packets are no failure. Neither
 * are scattered losses, as long as the ensemble gets through: at 10% it usually does not.
 *
 * @param mediumOf is called once for each of the ends 1, 2 and 3 of one network. It may return the
 * same medium each time.
 * @returns what was not tried.
 * @throws ContractError that says what the adapter did; TypeError for invalid arguments.
 *
 * @example
 * const listeners = new Map<string, (packet: Uint8Array) => void>();
 * await checkMedium(() => ({
 *   send: (address, packet) => listeners.get(address)?.(packet),
 *   listen(address, onPacket) {
 *     listeners.set(address, onPacket);
 *     return () => listeners.delete(address);
 *   },
 * }));
 */
export async function checkMedium(
  mediumOf: (end: number) => EnsembleMedium | PromiseLike<EnsembleMedium>,
  options: CheckMediumOptions = {},
): Promise<{ readonly unreached: readonly string[] }> {
  checkFunction('the first argument of checkMedium', mediumOf, 'a function like () => medium');
  checkOptions('checkMedium', options, Object.keys(RULES));
  checkByRules('checkMedium', options, RULES);
  const { breakMedium, mendMedium, runs = RUNS } = options;
  if ((breakMedium === undefined) !== (mendMedium === undefined)) throw new TypeError('breakMedium and mendMedium need each other');
  const tested = await testedMediumOf(mediumOf, options);
  const unreached = new Set(Object.values(tested.ends)).size === 1 ? ['a medium for each end'] : [];

  for (const clause of addressClauses) await new MediumProbe(tested).run(clause);
  await checkPackets(tested, runs);
  for (const clause of loadClauses) await new MediumProbe(tested).run(clause);

  const { sent, lost } = tested.counts;
  const losses = `${withCommas(lost)} of ${withCommas(sent)} packets were lost`;
  if (lost > LOSS_MAX * sent)
    throw new ContractError({
      rule: MEDIUM_RULES.arrives,
      detail: `${losses}. Each loss closes a channel, so no ensemble can run`,
      seed: tested.seed,
    });
  if (lost === 0) await runSuites(tested);
  else unreached.push(`the suites and large writes, because ${losses}`);
  await runEnsemble(tested);

  await new MediumProbe(tested).run(async (probe) => {
    const outage = { begin: () => options.breakMedium?.(), end: () => options.mendMedium?.() };
    if (breakMedium === undefined || !(await outlastsOutages(probe, outage))) unreached.push('a broken medium');
  });
  return { unreached };
}

async function testedMediumOf(mediumOf: Parameters<typeof checkMedium>[0], options: CheckMediumOptions): Promise<TestedMedium> {
  const ends = { 1: await mediumOf(1), 2: await mediumOf(2), 3: await mediumOf(3) };
  for (const end of ENDS) checkEnsembleMedium(ends[end]);
  const { name, packetBytesMax = PACKET_BYTES_DEFAULT, timeoutMs = MEDIUM_TIMEOUT_MS } = ends[1];
  for (const end of ENDS)
    checkOption(ends[end].name === name, `the name of medium ${end}`, 'that of medium 1, because it names the ensemble', ends[end].name);
  return {
    ends,
    packetBytesMax: Math.min(packetBytesMax, PACKET_HEADER_BYTES + WINDOW_BYTES),
    timeoutMs: options.timeoutMs ?? timeoutMs,
    seed: options.seed ?? ((await fc.sample(fc.noBias(fc.nat()), { numRuns: 1 }))[0] as number),
    counts: { sent: 0, lost: 0 },
  };
}

/**
 * Varies one thing after the other, so that a failure has one cause: the bytes, the size, the
 * order.
 */
async function checkPackets(tested: TestedMedium, runs: number): Promise<void> {
  const [min, max] = [PACKET_HEADER_BYTES, tested.packetBytesMax];
  const bytes = Array.from({ length: 256 }, (_, byte) => byte);
  const blocks = [0, 64, 128, 192].map((first) => bytes.slice(first, first + 64));
  // Adapters trim the end of a text, and convert its line ends.
  const endings = [[0], [0x20], [0x0a], [0x0d, 0x0a]];
  await holds(tested, runs, {
    inputs: fc.array(fc.nat(255), { maxLength: 64 }),
    examples: [...blocks, ...endings],
    bodiesOf: (body) => [Uint8Array.from(body)],
  });

  const size = fc.integer({ min, max });
  const powers = Array.from({ length: 19 }, (_, bits) => 2 ** bits).filter((power) => power > min && power < max);
  const sizes = {
    inputs: size,
    examples: [...powers, max],
    advice: 'If the network has a limit, give the medium a packetBytesMax below that size',
  };
  await holds(tested, runs, { ...sizes, bodiesOf: (length) => [lettersFor(length)] });
  // Escaping makes a packet longer, and random bytes cannot be compressed.
  for (const fill of [0x00, 0xff])
    await holds(tested, 0, { ...sizes, examples: [max], bodiesOf: (length) => [new Uint8Array(length - min).fill(fill)] });
  await holds(tested, 0, { ...sizes, examples: [max], bodiesOf: (length) => [randomBytes(new SeededRandom(tested.seed), length - min)] });

  await holds(tested, runs, {
    inputs: fc.array(size, { minLength: 1, maxLength: 8 }),
    examples: [[max, min, max, min]],
    bodiesOf: (lengths) => lengths.map(lettersFor),
  });
}

interface PacketProperty<Input> {
  readonly inputs: fc.Arbitrary<Input>;
  readonly examples: readonly Input[];
  readonly bodiesOf: (input: Input) => Uint8Array[];
  readonly advice?: string;
}

/**
 * @throws ContractError for the simplest input that breaks the same rule as the first that fails.
 */
async function holds<Input>(
  tested: TestedMedium,
  runs: number,
  { inputs, examples, bodiesOf, advice }: PacketProperty<Input>,
): Promise<void> {
  const failures: ContractError[] = [];
  let shrinkEndMs = Infinity;
  const passes = async (input: Input): Promise<boolean> => {
    if (realClock.now() > shrinkEndMs) return true;
    const probe = Object.assign(new MediumProbe(tested), { isShrinking: failures.length > 0 });
    let isReached = false;
    try {
      await probe.run(async () => {
        probe.situation = 'after many listenings and packets';
        const to = await reachable(probe);
        [isReached, probe.situation] = [true, undefined];
        await probe.carry({ from: 1, to, bodies: bodiesOf(input) });
      });
      return true;
    } catch (error) {
      if (!(error instanceof ContractError)) throw error;
      // If the adapter no longer works at all, a simpler input would fail for another reason.
      shrinkEndMs = isReached ? Math.min(shrinkEndMs, realClock.now() + SHRINK_TIMEOUTS * tested.timeoutMs) : -Infinity;
      if (probe.isShrinking && !(isReached && error.rule === failures[0]?.rule)) return true;
      const { rule, detail, cause, seed } = error;
      failures.push(isReached && advice !== undefined ? new ContractError({ rule, detail: `${detail}. ${advice}`, cause, seed }) : error);
      return false;
    }
  };
  const parameters = { seed: tested.seed, numRuns: examples.length + runs, examples: examples.map((input): [Input] => [input]) };
  await fc.assert(fc.asyncProperty(inputs, passes), parameters).catch((error: unknown) => {
    throw failures.at(-1) ?? error;
  });
}
