/**
 * Changes of the voters. The calling member asks the leader again and again, until it has delivered
 * a configuration that fulfils the change. The leader keeps nothing: it proposes the change, or
 * answers with what stands in its way.
 */
import type { Clock, Timer } from '@quorate/ports';
import { epochOf, SID_MAX, type Zxid } from '@quorate/protocol/internal';
import { type Config, isChangeComplete, type Replica, type Sid } from '@quorate/zab/internal';
import { badCall, MachineError } from '../core/machine-error.js';
import { type PendingCall, rejectCall, resolveCall } from '../core/replica/call.js';
import { pack, unpackAll } from '../core/values/tokens.js';

/** The interval at which a change is asked for. */
const ASK_EVERY_MS = 100;

export interface MemberChange {
  /** The replicas that get a vote. Each must be running. */
  readonly add?: readonly Sid[] | undefined;
  /** The replicas that lose their vote. They may be running, down, or gone forever. */
  readonly remove?: readonly Sid[] | undefined;
}

/** A question names the configuration that it changes, so a late copy does nothing. */
type Question = readonly [id: number, version: number, voters: readonly Sid[]];
type Answer = readonly [id: number, obstacle: string];

interface Waiting {
  readonly call: PendingCall;
  readonly change: MemberChange;
  /** The leader's last answer. */
  obstacle: string;
  hasAsked: boolean;
}

interface ChangesHost {
  readonly replica: Replica;
  readonly clock: Clock;
  /** Returns the last delivered configuration. */
  config(): Config | undefined;
  /** Returns the reason why this member has no leader, if it has none. */
  obstacle(): string | undefined;
  /** Proposes a configuration, as the serving leader. */
  propose(voters: readonly Sid[]): void;
}

export class MemberChanges {
  readonly #host: ChangesHost;
  readonly #waiting = new Map<number, Waiting>();
  #lastId = 0;
  #timer: Timer | undefined;

  constructor(host: ChangesHost) {
    this.#host = host;
  }

  add(change: MemberChange, call: PendingCall): void {
    this.#waiting.set(++this.#lastId, { call, change, obstacle: 'the leader has not answered', hasAsked: false });
    this.#poll();
  }

  /** Receives a question on the leader, or its answer on another member. */
  onMessage(from: Sid, payload: Uint8Array): void {
    const { replica } = this.#host;
    const message = decode(payload);
    if (isAnswer(message)) this.#onAnswer(message);
    else if (isQuestion(message) && replica.isServingLeader) replica.answerRevalidate(from, encode(this.#answer(message)));
  }

  stop(): void {
    this.#timer?.cancel();
    this.#waiting.clear();
  }

  readonly #poll = (): void => {
    this.#timer?.cancel();
    for (const [id, waiting] of this.#waiting) {
      if (!waiting.call.isSettled) this.#advance(id, waiting);
      if (waiting.call.isSettled) this.#waiting.delete(id);
    }
    if (this.#waiting.size > 0) this.#timer = this.#host.clock.setTimer(ASK_EVERY_MS, this.#poll);
  };

  #advance(id: number, waiting: Waiting): void {
    const { replica, clock } = this.#host;
    const { call, change, hasAsked } = waiting;
    const { version = 0, voters: before = [] } = this.#host.config() ?? {};
    const voters = votersAfter(before, change);
    const isInForce = version > 0 && String(voters) === String(before);
    if (isInForce && (!hasAsked || isChangeComplete(epochOf(version as Zxid), replica.lastDelivered))) return resolveCall(call, voters);
    if (version > 0 && voters.length === 0) return rejectCall(call, badCall('a machine needs a voter: add one with the same change'));
    if (clock.now() >= call.deadlineMs) {
      const message = `the change of members has waited for timeoutMs: ${this.#host.obstacle() ?? waiting.obstacle}`;
      return rejectCall(call, new MachineError('TIMEOUT', message, { mayHaveBeenApplied: hasAsked }));
    }
    if (version === 0 || isInForce) return;
    const question: Question = [id, version, voters];
    waiting.hasAsked = true;
    if (replica.isServingLeader) this.#onAnswer(this.#answer(question));
    else replica.revalidate(encode(question));
  }

  #answer([id, version, voters]: Question): Answer {
    const { replica } = this.#host;
    const config = this.#host.config();
    if (replica.isChanging || config?.version !== version) return [id, 'a change is not committed yet'];
    const unready = voters.filter((sid) => !replica.readyServers.includes(sid));
    const newcomer = unready.find((sid) => !config.voters.includes(sid));
    if (newcomer !== undefined) return [id, `replica ${newcomer} does not follow the leader: start it first`];
    if (!replica.isQuorumReady({ version, voters }))
      return [id, `the voters ${voters.join(', ')} would have no majority, because the leader lacks ${unready.join(', ')}`];
    if (String(voters) !== String(config.voters)) this.#host.propose(voters);
    return [id, 'the change is not committed yet'];
  }

  #onAnswer([id, obstacle]: Answer): void {
    const waiting = this.#waiting.get(id);
    if (waiting !== undefined) waiting.obstacle = obstacle;
  }
}

/**
 * Returns a copy of a change.
 *
 * @throws TypeError BAD_CALL if it is invalid.
 */
export function checkedChange(change: MemberChange): MemberChange {
  const { add = [], remove = [], ...others } = Object(change) as MemberChange;
  if (typeof change !== 'object' || change === null || Object.keys(others).length > 0 || !isSids(add) || !isSids(remove))
    throw badCall(`a change lists sids from 1 to ${SID_MAX}, as in { add: [4], remove: [3] }`);
  const both = add.find((sid) => remove.includes(sid));
  if (both !== undefined) throw badCall(`replica ${both} is both added and removed: to replace its disk, start it with an empty one`);
  return { add: [...add], remove: [...remove] };
}

export function isSids(value: unknown): value is readonly Sid[] {
  return Array.isArray(value) && Array.from(value).every((sid) => Number.isInteger(sid) && sid >= 1 && sid <= SID_MAX);
}

function votersAfter(voters: readonly Sid[], { add = [], remove = [] }: MemberChange): readonly Sid[] {
  return [...new Set([...voters, ...add])].filter((sid) => !remove.includes(sid)).sort((a, b) => a - b);
}

function encode(message: Question | Answer): Uint8Array {
  return new Uint8Array(pack(message));
}

function decode(payload: Uint8Array): readonly unknown[] {
  try {
    return [...(unpackAll(payload)[0] ?? [])];
  } catch {
    return [];
  }
}

function isQuestion(message: readonly unknown[]): message is Question {
  const [id, , voters] = message;
  return typeof id === 'number' && isSids(voters) && new Set(voters).size === voters.length;
}

function isAnswer(message: readonly unknown[]): message is Answer {
  return typeof message[1] === 'string';
}
