/** The leader's view of its members, from Zab's verdicts and from their greetings. */
import { membersOf } from '@quorate/protocol/internal';
import type { Server, Sid } from '@quorate/server';
import type { Directory } from './directory.js';
import type { Phase } from './greeting.js';
import type { Host, Settings } from './host.js';
import type { Identity } from './identity.js';
import { type Health, isSynchronized, type MemberState } from './membership-plan.js';
import { idOf } from './roster.js';

/** The ticks for which a member must stay synchronized before it displaces a healthy voter. */
export const PROBATION_TICKS = 10;

/** The ticks for which a disk is in doubt after a sickness. */
const DOUBT_TICKS = 600;

export interface WatchOptions {
  readonly identity: Identity;
  readonly directory: Directory;
  readonly host: Host;
  readonly settings: Settings;
}

interface MemberRecord {
  /** Undefined until the member is first observed. */
  health: Health | undefined;
  /** The time since which it has been synchronized, or has not been. */
  sinceMs: number;
  /** The last times at which its disk was slow, at which it was sick, and at which it was asked. */
  slowAtMs: number;
  sickAtMs: number;
  askedAtMs: number;
}

/** The observations of one leadership. Each new leader measures all times from zero. */
export class MemberWatch {
  readonly #server: Server;
  readonly #options: WatchOptions;
  readonly #records = new Map<Sid, MemberRecord>();

  constructor(server: Server, options: WatchOptions) {
    this.#server = server;
    this.#options = options;
  }

  observe(ownPhase: Phase): MemberState[] {
    const { directory, host, identity, settings } = this.#options;
    const { config, readyServers, slowDisks, sid: leader } = this.#server;
    const ticksSince = (ms: number): number => (host.clock.now() - ms) / settings.tickTimeMs;
    const sids = membersOf(config);
    for (const sid of this.#records.keys()) if (!sids.includes(sid)) this.#records.delete(sid);
    return sids.map((sid) => {
      const known = sid === leader ? { admission: identity.admission, phase: ownPhase } : directory.greetingOf(idOf(config, sid));
      const isSlow = slowDisks.includes(sid);
      const health = this.#healthOf(sid, { isSlow, isReady: readyServers.includes(sid) });
      const { sinceMs, slowAtMs, sickAtMs } = this.#record(sid, health, isSlow);
      return {
        sid,
        votes: config.voters.includes(sid),
        health: health === 'ABSENT' && this.isOverdue(sid) ? 'GONE' : health,
        isLeaving: (known?.phase ?? 'RUNNING') !== 'RUNNING',
        admitted: known?.admission?.version ?? 0,
        isProven: health === 'READY' && ticksSince(Math.max(sinceMs, slowAtMs)) >= PROBATION_TICKS,
        wasSick: ticksSince(sickAtMs) < DOUBT_TICKS,
      };
    });
  }

  /** Returns true if a member has not been synchronized for `replaceAfterMs`. */
  isOverdue(sid: Sid): boolean {
    const { host, settings } = this.#options;
    const record = this.#records.get(sid);
    return record !== undefined && !isSynchronized(record.health) && host.clock.now() - record.sinceMs >= settings.replaceAfterMs;
  }

  #healthOf(sid: Sid, { isReady, isSlow }: { isReady: boolean; isSlow: boolean }): Health {
    const { directory } = this.#options;
    const { config, status, diskTrouble } = this.#server;
    const id = idOf(config, sid);
    const { hasSickDisk = false, server } = directory.greetingOf(id)?.process ?? {};
    // Zab does not see a write of the identity that hangs. A slow leader is no judge of others.
    if (isReady) return hasSickDisk && diskTrouble?.operation !== 'write' ? 'SICK' : 'READY';
    if (!directory.isPresent(id)) return 'ABSENT';
    if (hasSickDisk) return 'SICK';
    // If all disks slow down, some report that first. Zab leaves those out, although they serve.
    return isSlow && (server?.epoch === status.epoch || isSynchronized(this.#records.get(sid)?.health)) ? 'SLOW' : 'JOINING';
  }

  /** Notes a member's health, and asks for a greeting if the next verdict depends on one. */
  #record(sid: Sid, health: Health, isSlow: boolean): MemberRecord {
    const { directory, host, settings } = this.#options;
    const nowMs = host.clock.now();
    const never = Number.NEGATIVE_INFINITY;
    const record = this.#records.get(sid) ?? { health: undefined, sinceMs: nowMs, slowAtMs: never, sickAtMs: never, askedAtMs: never };
    this.#records.set(sid, record);
    const isDue = (isSlow || health === 'SICK') && nowMs - record.askedAtMs >= settings.tickTimeMs;
    if (health !== 'READY' && (isDue || health !== record.health)) {
      record.askedAtMs = nowMs;
      directory.probeInstance(idOf(this.#server.config, sid));
    }
    if (isSynchronized(health) !== isSynchronized(record.health)) record.sinceMs = nowMs;
    if (isSlow) record.slowAtMs = nowMs;
    if (health === 'SICK') record.sickAtMs = nowMs;
    record.health = health;
    return record;
  }
}
