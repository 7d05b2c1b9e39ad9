/**
 * Calls `send` and `listen` of a user's adapter, and checks everything that arrives.
 *
 * A medium may lose any packet, so one loss proves nothing. The probe repeats what it sends, and
 * blames the adapter only for a packet that is lost every time. It learns of a loss without a
 * timeout, from a small packet that was sent later and has arrived.
 *
 * Each probe has addresses of its own, so it meets neither old packets nor a running ensemble.
 */
import { pause } from '@quorate/client/internal';
import { realClock, realRandom } from '@quorate/ports';
import { describeValue, SID_MAX } from '@quorate/protocol/internal';
import { addressNameOf, describeThrown, type EnsembleMedium, isBytes, isPromise, typeName } from '@quorate/zab/internal';
import { ContractError } from '../../monitors/contract-error.js';
import { nextTurn } from '../../scenario/next-turn.js';
import { describeChange, describePacket, NO_BODY, numberOf, packetOf, withCommas } from './test-packets.js';

export const ENDS = [1, 2, 3] as const;
export type End = (typeof ENDS)[number];

export const MEDIUM_RULES = {
  arrives: 'packets arrive',
  unchanged: 'a packet arrives unchanged',
  inOrder: 'packets arrive in order',
  rightAddress: 'a packet arrives only at its address',
  listens: 'listen returns the function that ends it',
  settles: 'the promise of send settles',
} as const;

/** The rounds in a row that must lose a packet. At a loss of 10%, chance does that once in 10^8. */
const ROUNDS = 8;
/** The time in which an overtaken packet may still arrive, before it counts as lost. */
const LATE_MS = 300;
/** The polls of a wait that follow each other without a pause. */
const QUICK_POLLS = 4;
/** The most time that counts for one poll. The rest is a stall of the process. */
const POLL_MS_MAX = 50;
/** The pauses between the packets that `reach` repeats. They double. */
const REPEAT_MS = { min: 2, max: 100 };

/** The network under test. */
export interface TestedMedium {
  readonly ends: Readonly<Record<End, EnsembleMedium>>;
  readonly packetBytesMax: number;
  readonly timeoutMs: number;
  readonly seed: number;
  /** The packets of all calls of `carry` that have passed. */
  readonly counts: { sent: number; lost: number };
}

export interface Listening {
  readonly end: End;
  readonly address: string;
  stop(): Promise<void>;
}

/** Packets that are sent like those of one channel: each waits for the promise of the last. */
export interface Lane {
  readonly from: End;
  readonly to: Listening;
  readonly bodies: readonly Uint8Array[];
}

export interface SentPacket {
  readonly bytes: Uint8Array;
  readonly address: string;
  readonly arrivedAt: Set<Listening>;
  /** The packet that followed this one in its lane. */
  next?: SentPacket;
  /** Defined while the promise of `send` is pending. It never rejects. */
  pending?: PromiseLike<void> | undefined;
  failure?: { readonly cause: unknown };
}

export class MediumProbe {
  /** The circumstances with which the detail of a failure begins. */
  situation: string | undefined;
  /** True to give a lost packet no time to turn out as overtaken. */
  isShrinking = false;
  /** The longest wait without progress. */
  timeoutMs: number;
  readonly tested: TestedMedium;
  readonly #tag = drawTag();
  readonly #sent: SentPacket[] = [];
  readonly #listenings = new Set<Listening>();
  #progress = 0;
  #violation: ContractError | undefined;

  constructor(tested: TestedMedium) {
    this.tested = tested;
    this.timeoutMs = tested.timeoutMs;
  }

  /** Runs a test, and ends all its listening. */
  async run(test: (probe: MediumProbe) => Promise<void>): Promise<void> {
    try {
      await test(this);
      this.situation = undefined;
      for (const listening of this.#listenings) await listening.stop();
    } finally {
      await Promise.allSettled([...this.#listenings].map((listening) => listening.stop()));
    }
  }

  error(rule: string, seen: string, cause?: unknown): ContractError {
    const detail = this.situation === undefined ? seen : `${this.situation}, ${seen}`;
    return new ContractError({ rule, detail, cause, seed: this.tested.seed });
  }

  address(kind: 'peers' | 'clients', number: number): string {
    return tagged(`${addressNameOf(this.tested.ends[1], kind)}.${number}`, this.#tag);
  }

  async listen(end: End, address = this.address('peers', end)): Promise<Listening> {
    let unlisten: unknown;
    const listening: Listening = {
      end,
      address,
      stop: async () => {
        if (this.#listenings.delete(listening)) await this.#call('the function that listen has returned', unlisten as () => unknown);
      },
    };
    await this.#call(`listen at ${address}`, async () => {
      unlisten = await this.tested.ends[end].listen(address, (packet) => this.#onPacket(listening, packet));
      if (typeof unlisten === 'function') this.#listenings.add(listening);
    });
    if (typeof unlisten === 'function') return listening;
    throw this.error(MEDIUM_RULES.listens, `listen returned ${describeValue(unlisten)} instead of a function that ends the listening`);
  }

  /** Sends one packet. A failure of `send` is only recorded, because it counts as a loss. */
  send(from: End, address: string, body = NO_BODY): SentPacket {
    const sent: SentPacket = { bytes: packetOf(this.#sent.length, body), address, arrivedAt: new Set() };
    this.#sent.push(sent);
    const onSettled = (): void => void Object.assign(sent, { pending: undefined });
    const onFailure = (cause: unknown): void => void Object.assign(sent, { pending: undefined, failure: { cause } });
    try {
      const result = this.tested.ends[from].send(address, sent.bytes.slice());
      if (isPromise(result)) sent.pending = Promise.resolve(result).then(onSettled, onFailure);
    } catch (cause) {
      onFailure(cause);
    }
    return sent;
  }

  /** Repeats a small packet until one arrives. A new listening may take a moment to have effect. */
  async reach(from: End, to: Listening): Promise<void> {
    // A client speaks first. A network without a broker learns the way back from that.
    if (isClientAddress(to.address)) await this.reach(to.end, await this.#listeningForClients(from));
    const tries: SentPacket[] = [];
    const hasArrived = (): boolean => tries.some(({ arrivedAt }) => arrivedAt.has(to));
    for (let ms = REPEAT_MS.min, waitedMs = 0; waitedMs < this.timeoutMs; waitedMs += ms, ms = Math.min(2 * ms, REPEAT_MS.max)) {
      tries.push(this.send(from, to.address));
      if (await this.within(ms, hasArrived)) return;
    }
    const { failure } = tries.find((each) => each.failure !== undefined) ?? {};
    const pending = tries[0]?.pending === undefined ? '' : ', and the promise of send has not settled';
    const route = `from end ${from} arrived at ${to.address}, where end ${to.end} listens`;
    throw this.error(
      MEDIUM_RULES.arrives,
      `for ${withCommas(this.timeoutMs)} ms no packet ${route}${threw(failure) || pending}`,
      failure?.cause,
    );
  }

  /**
   * Sends the lanes side by side, again and again, until each of their packets has arrived once.
   */
  async carry(...lanes: readonly Lane[]): Promise<void> {
    let packets = await this.#sendRound(lanes);
    const isLost = (at: number): boolean => packets[at]?.arrivedAt.size === 0;
    let missing = [...packets.keys()].filter(isLost);
    const lostAtFirst = missing.length;
    for (let round = 1; round < ROUNDS && missing.length > 0; round++) {
      // A medium that loses every nth packet must not hit the same one in each round.
      for (let i = 0; i < round; i++) for (const { from, to } of lanes) await this.reach(from, to);
      packets = await this.#sendRound(lanes);
      missing = missing.filter(isLost);
    }
    const [first] = missing;
    if (first !== undefined && !(await this.within(this.isShrinking ? 0 : LATE_MS, () => !missing.some(isLost)))) {
      const { bytes, failure } = packets[first] as SentPacket;
      const place = packets.length > 1 ? `, number ${first + 1} of ${packets.length} that were sent without a pause,` : '';
      throw this.error(MEDIUM_RULES.arrives, `${describePacket(bytes)}${place} never arrived${threw(failure)}`, failure?.cause);
    }
    this.tested.counts.sent += packets.length;
    this.tested.counts.lost += lostAtFirst;
  }

  /** Returns false if the condition has not come true, and nothing has happened for this time. */
  async within(ms: number, holds: () => boolean): Promise<boolean> {
    for (let polls = 0, waitedMs = 0; ; polls++) {
      if (this.#violation !== undefined) throw this.#violation;
      if (holds()) return true;
      if (waitedMs >= ms) return false;
      const [startMs, progress] = [realClock.now(), this.#progress];
      await (polls < QUICK_POLLS ? nextTurn() : pause(realClock, 1));
      waitedMs = progress === this.#progress ? waitedMs + Math.min(realClock.now() - startMs, POLL_MS_MAX) : 0;
    }
  }

  async #listeningForClients(end: End): Promise<Listening> {
    const address = this.address('clients', end);
    return [...this.#listenings].find((each) => each.address === address) ?? this.listen(end, address);
  }

  async #sendRound(lanes: readonly Lane[]): Promise<SentPacket[]> {
    const sent = lanes.map((): SentPacket[] => []);
    let done = 0;
    for (const [at, lane] of lanes.entries()) void this.#sendLane(lane, sent[at] as SentPacket[]).then(() => done++);
    await this.within(this.timeoutMs, () => done === lanes.length);
    const packets = sent.flat();
    const stuck = packets.find(({ pending }) => pending !== undefined);
    if (stuck !== undefined)
      throw this.error(
        MEDIUM_RULES.settles,
        `the promise of send for ${describePacket(stuck.bytes)} was pending for ${withCommas(this.timeoutMs)} ms`,
      );
    const { situation } = this;
    const [{ bytes }] = packets as [SentPacket];
    this.situation ??= `after ${packets.length > 1 ? `${packets.length} packets without a pause` : describePacket(bytes)}`;
    try {
      await Promise.all(lanes.map(({ from, to }) => this.reach(from, to)));
    } finally {
      this.situation = situation;
    }
    return packets;
  }

  async #sendLane({ from, to, bodies }: Lane, sent: SentPacket[]): Promise<void> {
    for (const body of bodies) {
      const [previous, packet] = [sent.at(-1), this.send(from, to.address, body)];
      if (previous !== undefined) previous.next = packet;
      sent.push(packet);
      if (packet.pending !== undefined) await packet.pending;
      this.#progress++;
    }
  }

  async #call(name: string, call: () => unknown): Promise<void> {
    const outcomes: PromiseSettledResult<unknown>[] = [];
    void Promise.allSettled([(async () => call())()]).then((settled) => outcomes.push(...settled));
    await this.within(this.timeoutMs, () => outcomes.length > 0);
    const [outcome] = outcomes;
    if (outcome === undefined) throw this.error(MEDIUM_RULES.listens, `${name} has not finished within ${withCommas(this.timeoutMs)} ms`);
    if (outcome.status === 'rejected')
      throw this.error(MEDIUM_RULES.listens, `${name} threw "${describeThrown(outcome.reason)}"`, outcome.reason);
  }

  #onPacket(listening: Listening, packet: Uint8Array): void {
    if (!isBytes(packet))
      return this.#report(MEDIUM_RULES.unchanged, `a packet arrived as ${typeName(packet)}: convert it to a Uint8Array`);
    const isAwaited = ({ address, arrivedAt }: SentPacket): boolean => address === listening.address && arrivedAt.size === 0;
    const sent = this.#sent[numberOf(packet) ?? -1] ?? this.#sent.find(isAwaited);
    if (sent === undefined)
      return this.#report(
        MEDIUM_RULES.rightAddress,
        `${describePacket(packet)} arrived at ${listening.address}, but nobody had sent it there`,
      );
    if (sent.address !== listening.address)
      return this.#report(MEDIUM_RULES.rightAddress, `a packet for ${sent.address} arrived at ${listening.address}`);
    const change = describeChange(sent.bytes, packet);
    if (change !== undefined) return this.#report(MEDIUM_RULES.unchanged, change);
    if (sent.arrivedAt.has(listening)) return;
    sent.arrivedAt.add(listening);
    if (sent.next !== undefined) this.#progress++;
    if (sent.next?.arrivedAt.has(listening) !== true) return;
    const step =
      'If send works asynchronously, return a promise that resolves when the network has the packet. Call onPacket in the order of arrival';
    this.#report(MEDIUM_RULES.inOrder, `${describePacket(sent.next.bytes)} overtook ${describePacket(sent.bytes)}. ${step}`);
  }

  /** Notes a violation for the next wait, because a callback must not throw into the adapter. */
  #report(rule: string, detail: string): void {
    this.#violation ??= new ContractError({ rule, detail, seed: this.tested.seed });
  }
}

/** Returns letters that no other check uses, also with the same seed on the same network. */
export function drawTag(): string {
  return `x${realRandom.uint32().toString(36)}`;
}

/**
 * Puts a tag before the last dot, so that the address keeps its beginning, its parts and its
 * number.
 */
export function tagged(address: string, tag: string): string {
  return address.replace(/(?=\.\d+$)/, tag);
}

export function numberInAddress(address: string): number {
  return Number(address.split('.').at(-1));
}

export function isClientAddress(address: string): boolean {
  return numberInAddress(address) > SID_MAX;
}

function threw(failure: SentPacket['failure']): string {
  return failure === undefined ? '' : `, and send threw "${describeThrown(failure.cause)}"`;
}
