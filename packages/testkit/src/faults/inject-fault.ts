/**
 * The faults of servers, disks and links as plain values, and the one function that performs them.
 * `RandomFaults` draws such values from a seed, and `SchedulePlayer` takes them from a schedule.
 */

import type { Random } from '@quorate/ports';
import { unreachable } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';
import type { SimWorld } from '../sim-world.js';
import type { Part } from '../world/disk-content.js';
import type { LinkDefect } from '../world/link.js';
import type { DiskBackup } from '../world/server-disk.js';
import type { Route } from '../world/sim-network.js';
import type { DiskOperation } from '../world/stall.js';

/** A fault that lasts until it is ended. */
export type LastingFault =
  | { readonly type: 'crash' | 'pause' | 'fullDisk'; readonly server: Sid }
  | { readonly type: 'slowDisk'; readonly server: Sid; readonly factor: number }
  | { readonly type: 'stallDisk'; readonly server: Sid; readonly operation: DiskOperation; readonly delayMs: number }
  | { readonly type: 'neverLead'; readonly server: Sid; readonly sids: readonly Sid[] }
  | { readonly type: 'clockRate'; readonly server: Sid; readonly rate: number }
  /** With `resets`, some streams across the cut are reset after a random delay. */
  | { readonly type: 'cutLinks'; readonly routes: readonly Route[]; readonly resets?: boolean }
  | { readonly type: 'impairLinks'; readonly routes: readonly Route[]; readonly defect: LinkDefect }
  | { readonly type: 'slowLinks'; readonly routes: readonly Route[]; readonly factor: number };

/** A change that happens at once. The contents of a disk can change only while it is closed. */
export type InstantFault =
  | { readonly type: 'start' | 'failFlush' | 'wipeDisk' | 'healServer' | 'retire' | 'recall' | 'reinstall'; readonly server: Sid }
  | { readonly type: 'rotDisk'; readonly server: Sid; readonly part: Part; readonly at: number }
  | { readonly type: 'restoreDisk'; readonly backup: DiskBackup }
  | { readonly type: 'restoreAllDisks'; readonly backups: readonly DiskBackup[] }
  | { readonly type: 'jumpWallClock'; readonly server: Sid; readonly byMs: number }
  | { readonly type: 'handOver'; readonly server: Sid; readonly to: Sid | undefined }
  | { readonly type: 'resetLinks'; readonly routes: readonly Route[] }
  | { readonly type: 'healNetwork' };

/**
 * Performs a fault. For a lasting fault, returns the function that ends it.
 *
 * @param random the stream from which the resets of a cut are drawn.
 */
export function injectFault(world: SimWorld, fault: LastingFault, random?: Random): () => void;
export function injectFault(world: SimWorld, fault: InstantFault): void;
export function injectFault({ ensemble, network }: SimWorld, fault: LastingFault | InstantFault, random?: Random): unknown {
  switch (fault.type) {
    case 'crash':
      ensemble.crash(fault.server);
      return () => ensemble.start(fault.server);
    case 'start':
      return ensemble.start(fault.server);
    case 'retire':
      return ensemble.retire(fault.server);
    case 'recall':
      return ensemble.recall(fault.server);
    case 'reinstall':
      return ensemble.reinstall(fault.server);
    case 'pause': {
      const process = ensemble.process(fault.server);
      process?.pause();
      return () => process?.resume();
    }
    case 'handOver':
      return ensemble.server(fault.server)?.handOver(fault.to);
    case 'neverLead':
      ensemble.setNeverLead(fault.server, fault.sids);
      return () => ensemble.setNeverLead(fault.server, undefined);
    case 'clockRate':
      return override(ensemble.clock(fault.server), 'rate', fault.rate, 1);
    case 'jumpWallClock':
      return ensemble.clock(fault.server).jumpWallClock(fault.byMs);
    case 'healServer':
      return ensemble.heal(fault.server);
    case 'fullDisk':
      return override(ensemble.disk(fault.server), 'isFull', true, false);
    case 'slowDisk':
      return override(ensemble.disk(fault.server).flushes, 'slowness', fault.factor, 1);
    case 'stallDisk':
      return ensemble.disk(fault.server).stalls[fault.operation].begin(fault.delayMs);
    case 'failFlush':
      ensemble.disk(fault.server).failure = 'EIO: i/o error, fsync';
      return;
    case 'wipeDisk':
      return ensemble.disk(fault.server).wipe();
    case 'rotDisk':
      return ensemble.disk(fault.server).rot(fault.part, fault.at);
    case 'restoreDisk':
      return fault.backup.restore();
    case 'restoreAllDisks':
      return ensemble.restoreAll(fault.backups);
    case 'cutLinks':
      return fault.resets === true ? network.cutWithResets(fault.routes, random) : network.cut(fault.routes);
    case 'impairLinks':
      return network.impair(fault.routes, fault.defect);
    case 'slowLinks':
      return network.slow(fault.routes, fault.factor);
    case 'resetLinks':
      return network.reset(fault.routes);
    case 'healNetwork':
      network.heal();
      return ensemble.healChannels();
    default:
      return unreachable(fault);
  }
}

/** Gives a field its faulty value, and returns the function that gives it its healthy value. */
function override<T, K extends keyof T>(target: T, field: K, faulty: T[K], healthy: T[K]): () => void {
  target[field] = faulty;
  return () => {
    target[field] = healthy;
  };
}
