/**
 * Ends sessions before their timeout, on a single server whose clients share its computer
 * (docs/decisions/services.md#dead-processes). There are two reasons.
 *
 * - The process is gone. Each process listens on a socket for each of its sessions. The system
 *   accepts connections to it for a frozen process, and refuses them for a dead one. If the socket
 *   is missing or is a copy, the holder's pid may still prove the death.
 * - The timeout has passed across several starts of the server. Each start gives every session its
 *   full time, so servers that live briefly would never end one.
 *
 * Invariant: the stored record never calls a session silent that its server has answered.
 *
 * A client that closes its session while no host answers leaves its dead socket behind, so that a
 * host ends the session. So does a coordinator that gives up its session, once its callbacks have
 * ended. The sessions of a restored backup get their whole timeout, because a blocked process may
 * still hold a lock of the directory that was replaced. A plain client's session that was given up
 * gets its timeout too, because nobody knows when its work ends.
 *
 * The record counts only if the next epoch directly follows its own, because another server may
 * have run in between. The epoch also jumps if it is behind the clock, or if a flush stalls during
 * the start.
 */
import { assert } from '@quorate/protocol';

/** The probes of one session between two looks. A dying process may end the first two. */
const PROBES_PER_LOOK_MAX = 3;

/** The looks that follow a handshake without delay. Its session exists only after a flush. */
const LOOKS_AFTER_HANDSHAKE = 20;

/** The time that a process without a socket gets to connect, before the wait for it is reported. */
const REPORT_AFTER_MS = 2_000;

/** A moment by two clocks that the processes of a computer share. Either may be set or reset. */
export interface MachineTime {
  readonly wallMs: number;
  readonly uptimeMs: number;
}

/** The record that a server leaves for the next one. */
export interface SilenceRecord extends MachineTime {
  /** The epoch of the server. It tells the next one whether another has run in between. */
  readonly epoch: number;
  /** The sessions that it has not heard, each with the length of its silence at that moment. */
  readonly silences: readonly (readonly [session: bigint, silentMs: number])[];
}

/** The facts about a probe that has ended. */
export interface ProbeEnd {
  /** True if the system has refused the connection. A lost connection proves nothing. */
  readonly wasRefused: boolean;
  /** True if the file is the one that the process has bound. A copy refuses every connection. */
  readonly isOriginal: boolean;
  /** True if the pid exists on a system that also refuses for a socket whose queue is full. */
  readonly mayBeBusy: boolean;
  /** True if the process ran in this container, and its pid does not exist any more. */
  readonly isPidGone?: boolean;
}

export type RollCallEffect =
  /** Connect to the session's socket, stay connected, and call `probeEnded` at the end. */
  | { readonly type: 'probe'; readonly session: bigint }
  | { readonly type: 'expire'; readonly session: bigint; readonly reason: 'gone' | 'silent' }
  /** Tell the operator that these sessions show no sign of life, and have so much time left. */
  | { readonly type: 'report'; readonly waits: readonly (readonly [session: bigint, leftMs: number])[] }
  /** Replace the stored record, or at least remove it, before the next handshake is answered. */
  | { readonly type: 'store'; readonly record: SilenceRecord };

type OpenSessions = Iterable<readonly [session: bigint, timeoutMs: number]>;

export interface RollCallOptions {
  readonly epoch: number;
  /** The sessions that the server has found in its store. It has answered none of them yet. */
  readonly sessions: OpenSessions;
  readonly inherited: SilenceRecord | undefined;
  readonly now: MachineTime;
}

export class RollCall {
  private readonly epoch: number;
  private readonly began: MachineTime;
  /** The sessions that this server has not heard, with the length of their silence at its start. */
  private readonly silences = new Map<bigint, number>();
  /** Those of them that are neither reported nor known to be gone. */
  private readonly unreported: Set<bigint>;
  /** The sessions with a probe that is under way. */
  private readonly probing = new Set<bigint>();
  /** The sessions that were open at the last look, with the probes left until the next one. */
  private probesLeft = new Map<bigint, number>();
  private eagerLooks = 0;
  private effects: RollCallEffect[] = [];

  constructor({ epoch, sessions, inherited, now }: RollCallOptions) {
    this.epoch = epoch;
    this.began = now;
    // The leader of an epoch in between may have answered any session.
    const isUnbroken = inherited !== undefined && inherited.epoch + 1 === epoch;
    const earlier = new Map(isUnbroken ? inherited.silences.map(([session, ms]) => [session, ms + elapsedMs(inherited, now)]) : []);
    for (const [session] of sessions) this.silences.set(session, earlier.get(session) ?? 0);
    this.unreported = new Set(this.silences.keys());
    this.store();
  }

  /** Returns the effects since the last call, in the order in which they must be performed. */
  drain(): readonly RollCallEffect[] {
    const { effects } = this;
    this.effects = [];
    return effects;
  }

  /** True if the next look may come late: each session has a probe, and none is about to begin. */
  get isSettled(): boolean {
    if (this.eagerLooks > 0) return false;
    return [...this.probesLeft.keys()].every((session) => this.probing.has(session) && !this.silences.has(session));
  }

  /** Reviews the open sessions. The caller does so before it serves, and then once in a tick. */
  look(sessions: OpenSessions, now: MachineTime): void {
    this.eagerLooks = Math.max(0, this.eagerLooks - 1);
    this.probesLeft = new Map();
    const servedMs = elapsedMs(this.began, now);
    const waits: [bigint, number][] = [];
    for (const [session, timeoutMs] of sessions) {
      this.probesLeft.set(session, PROBES_PER_LOOK_MAX);
      // A silence that has begun with this server is left to its tracker, which allows for stalls.
      const silentMs = this.silences.get(session) ?? 0;
      const leftMs = timeoutMs - silentMs - servedMs;
      if (silentMs > 0 && leftMs <= 0) this.effects.push({ type: 'expire', session, reason: 'silent' });
      else if (!this.probing.has(session)) {
        if (servedMs >= REPORT_AFTER_MS && leftMs > 0 && this.unreported.delete(session)) waits.push([session, leftMs]);
        this.probe(session);
      }
    }
    if (waits.length > 0) this.effects.push({ type: 'report', waits });
  }

  /** Notes that a client asks for a session, new or old. The server has not answered it yet. */
  heard(session: bigint): void {
    this.eagerLooks = LOOKS_AFTER_HANDSHAKE;
    this.unreported.delete(session);
    if (this.silences.delete(session)) this.store();
  }

  probeEnded(session: bigint, { wasRefused, isOriginal, mayBeBusy, isPidGone }: ProbeEnd): void {
    const wasProbing = this.probing.delete(session);
    assert(wasProbing, 'a probe that ends was under way');
    if (isOriginal ? wasRefused && !mayBeBusy : isPidGone) {
      this.unreported.delete(session);
      this.effects.push({ type: 'expire', session, reason: 'gone' });
    } else if (isOriginal) this.probe(session);
  }

  private probe(session: bigint): void {
    const left = this.probesLeft.get(session) ?? 0;
    if (left === 0) return;
    this.probesLeft.set(session, left - 1);
    this.probing.add(session);
    this.effects.push({ type: 'probe', session });
  }

  private store(): void {
    this.effects.push({ type: 'store', record: { ...this.began, epoch: this.epoch, silences: [...this.silences] } });
  }
}

/** Returns the time that has passed for certain, even if one of the clocks has jumped. */
function elapsedMs(from: MachineTime, to: MachineTime): number {
  return Math.max(0, Math.min(to.wallMs - from.wallMs, to.uptimeMs - from.uptimeMs));
}
