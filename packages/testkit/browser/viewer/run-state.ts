/** Reconstructs the state of a run after any of its events. */
import type { RunRecord, ServerState, ZnodeChange } from '../../src/trace/run-record.js';

export interface RunState {
  readonly servers: ReadonlyMap<string, ServerState>;
  /** The highest zxid that any server has applied so far. */
  readonly committed: number;
}

export function stateAfter({ events }: RunRecord, index: number): RunState {
  const servers = new Map<string, ServerState>();
  let committed = 0;
  for (const { lane, state } of events.slice(0, index + 1)) {
    if (lane === undefined || state === undefined) continue;
    servers.set(lane, { role: 'down', onDisk: 0, applied: 0, ...servers.get(lane), ...state });
    committed = Math.max(committed, state.applied ?? 0);
  }
  return { servers, committed };
}

/** Returns the znodes that exist after a txn, each parent directly before its descendants. */
export function treeAfter({ txns = [] }: RunRecord, zxid: number): ZnodeChange[] {
  const znodes = new Map<string, ZnodeChange>();
  for (const change of txns.flatMap((txn) => (txn.zxid <= zxid ? txn.changes : []))) {
    const sortKey = change.path.replaceAll('/', '\0');
    if (change.data === undefined) znodes.delete(sortKey);
    else znodes.set(sortKey, change);
  }
  return [...znodes].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, znode]) => znode);
}
