/**
 * Finds znodes to delete automatically (`ContainerManager`):
 *
 * - containers that have lost their last child, or have had none for too long;
 * - childless znodes whose data has not changed for their TTL.
 *
 * The leader scans periodically and deletes at a limited rate. It checks each znode again before
 * deleting it. mtime and TTL use the leader's wall clock, so a leader whose clock is ahead deletes
 * znodes early.
 */
import { CONTAINER_OWNER, sessionOf, ttlOf } from '@quorate/protocol/internal';
import type { DataTree } from '@quorate/tree';

/** The default time between scans (`znode.container.checkIntervalMs`). */
export const CONTAINER_CHECK_INTERVAL_MS = 60_000;
/** The default limit on deletions per minute and per scan (`znode.container.maxPerMinute`). */
export const CONTAINERS_PER_MINUTE_MAX = 10_000;

/** The default wait for a first child: unlimited (`znode.container.maxNeverUsedIntervalMs`). */
export const CONTAINER_NEVER_USED_MAX_MS = 0;

/** The length of the paths at which a scan ends, and leaves the other znodes to the next one. */
const FOUND_LENGTH_MAX = 16 * 1024 * 1024;

const MINUTE_MS = 60_000;

export interface ContainerSweepOptions {
  /** The time between scans for expired containers and TTL znodes. */
  readonly containerCheckIntervalMs: number;
  /** The limit on deletions of such znodes per minute. */
  readonly containersPerMinuteMax: number;
  /** How long a container may wait for its first child, in milliseconds; 0 means no limit. */
  readonly containerNeverUsedMaxMs: number;
}

export interface SweepTime {
  /** The monotonic time. */
  readonly nowMs: number;
  /** The wall-clock time. */
  readonly wallMs: number;
}

/** Returns true if the znode exists in the applied state and is due for deletion. */
export function isOver(tree: DataTree, path: string, wallMs: number, { containerNeverUsedMaxMs }: ContainerSweepOptions): boolean {
  const node = tree.find(path);
  if (node === undefined || tree.childCount(node) > 0) return false;
  const owner = tree.persistedOwner(node);
  if (owner === CONTAINER_OWNER && tree.cversion(node) > 0) return true;
  const ageMsMax = owner === CONTAINER_OWNER ? containerNeverUsedMaxMs || undefined : ttlOf(owner);
  return ageMsMax !== undefined && wallMs - tree.stat(node).mtime > ageMsMax;
}

/** Returns true if this `ephemeralOwner` stands for a container or a TTL. */
export function isContainerOrTtl(owner: bigint): boolean {
  return owner !== 0n && sessionOf(owner) === 0n;
}

export class ContainerSweep {
  readonly #options: ContainerSweepOptions;
  #nextCheckMs: number;
  /** The znodes that await deletion, in reverse order. */
  #found: string[] = [];
  /** The time up to which the rate budget has been spent. */
  #spentMs: number;

  constructor(options: ContainerSweepOptions, nowMs: number) {
    this.#options = options;
    this.#nextCheckMs = nowMs + options.containerCheckIntervalMs;
    this.#spentMs = nowMs;
  }

  /** The time before which `take` finds nothing to do. */
  get dueMs(): number {
    return this.#found.length > 0 ? this.#spentMs : this.#nextCheckMs;
  }

  /** Returns the znodes to delete now. Called every tick. */
  take(tree: DataTree, { nowMs, wallMs }: SweepTime): readonly string[] {
    const { containerCheckIntervalMs, containersPerMinuteMax: perMinuteMax } = this.#options;
    if (this.#found.length === 0 && nowMs >= this.#nextCheckMs) {
      this.#nextCheckMs = nowMs + containerCheckIntervalMs;
      this.#found = this.#findExpired(tree, wallMs);
    }
    if (this.#found.length === 0) {
      this.#spentMs = nowMs;
      return [];
    }
    const count = Math.min(Math.floor(((nowMs - this.#spentMs) * perMinuteMax) / MINUTE_MS), perMinuteMax);
    this.#spentMs += (count * MINUTE_MS) / perMinuteMax;
    const taken: string[] = [];
    while (taken.length < count && this.#found.length > 0) taken.push(this.#found.pop() as string);
    return taken;
  }

  #findExpired(tree: DataTree, wallMs: number): string[] {
    const found: string[] = [];
    let length = 0;
    for (const path of tree.containersAndTtls()) {
      if (!isOver(tree, path, wallMs, this.#options)) continue;
      found.push(path);
      length += path.length;
      if (found.length === this.#options.containersPerMinuteMax || length >= FOUND_LENGTH_MAX) break;
    }
    return found.reverse();
  }
}
