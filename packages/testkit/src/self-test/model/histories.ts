/**
 * The initial histories of the model: stores as one or two earlier epochs may have left them.
 * Starting from these saves the scope the elections, crashes and lost messages that produce them.
 */

import { makeZxid, type Zxid } from '@quorate/protocol';
import type { Sid } from '@quorate/zab';
import { nameZxid } from './properties.js';
import type { Scope } from './scope.js';
import { damaged as damage, EMPTY_STORE, type ModelStore, type ModelTxn } from './store.js';
import { type ModelServer, NO_TIMERS, type World } from './world.js';

interface Past {
  readonly name: string;
  /** The store of each server. The last one is repeated if there are more servers. */
  readonly stores: readonly PastStore[];
  /** The txns that have been delivered. */
  readonly committed: readonly Zxid[];
  /** The smallest ensemble that can reach this state. */
  readonly servers: number;
}

interface PastStore {
  readonly epochs: readonly [accepted: number, current: number];
  readonly zxids: readonly Zxid[];
}

const z = makeZxid;

const PASTS: readonly Past[] = [
  { name: 'nothing', servers: 1, committed: [], stores: [{ epochs: [0, 0], zxids: [] }] },
  // The leader of epoch 1 proposed 1.1. It reached only one disk, or it reached all but one and was
  // committed.
  {
    name: '1.1 on one',
    servers: 2,
    committed: [],
    stores: [
      { epochs: [1, 1], zxids: [z(1, 1)] },
      { epochs: [1, 1], zxids: [] },
    ],
  },
  {
    name: '1.1 on all but one',
    servers: 3,
    committed: [z(1, 1)],
    stores: [
      { epochs: [1, 1], zxids: [] },
      { epochs: [1, 1], zxids: [z(1, 1)] },
    ],
  },
  // 1.1 is committed. One server also has 1.2, which may be truncated.
  {
    name: '1.2 on one',
    servers: 2,
    committed: [z(1, 1)],
    stores: [
      { epochs: [1, 1], zxids: [z(1, 1), z(1, 2)] },
      { epochs: [1, 1], zxids: [z(1, 1)] },
    ],
  },
  // 1.1 reached only the leader of epoch 1. The others began epoch 2, and 2.1 reached only their
  // leader.
  {
    name: '1.1 on one, 2.1 on another',
    servers: 3,
    committed: [],
    stores: [
      { epochs: [1, 1], zxids: [z(1, 1)] },
      { epochs: [2, 2], zxids: [z(2, 1)] },
      { epochs: [2, 2], zxids: [] },
    ],
  },
  // The same, and 2.1 is committed.
  {
    name: '1.1 on one, 2.1 on the others',
    servers: 3,
    committed: [z(2, 1)],
    stores: [
      { epochs: [1, 1], zxids: [z(1, 1)] },
      { epochs: [2, 2], zxids: [z(2, 1)] },
    ],
  },
  // 1.1 is committed, and 2.1 reached only the leader of epoch 2. If that server rejoins later, it
  // needs a snapshot, which replaces a log that has a committed txn.
  {
    name: '1.1 on all, 2.1 on one',
    servers: 3,
    committed: [z(1, 1)],
    stores: [
      { epochs: [2, 2], zxids: [z(1, 1), z(2, 1)] },
      { epochs: [2, 2], zxids: [z(1, 1)] },
      { epochs: [1, 1], zxids: [z(1, 1)] },
    ],
  },
  // A learner of epoch 2 crashed after saving the history but before saving currentEpoch.
  {
    name: 'history before epoch',
    servers: 3,
    committed: [],
    stores: [
      { epochs: [2, 2], zxids: [z(1, 1)] },
      { epochs: [2, 1], zxids: [z(1, 1)] },
      { epochs: [1, 1], zxids: [] },
    ],
  },
];

/** The past of a scope with a change: 1.1 records the voters, and 2.1 proves it committed. */
const DYNAMIC: Past = {
  name: 'dynamic',
  servers: 1,
  committed: [z(1, 1), z(2, 1)],
  stores: [{ epochs: [2, 2], zxids: [z(1, 1), z(2, 1)] }],
};

/**
 * Returns the initial worlds: each past, with its stores assigned to the servers in one order or in
 * all distinct orders. The order matters only because elections break ties by sid.
 */
export function pastWorlds({ servers, txns, orders, damaged = 0, change }: Scope): { readonly name: string; readonly world: World }[] {
  const worlds: { name: string; world: World }[] = [];
  const seen = new Set<string>();
  for (const past of change === undefined ? PASTS : [DYNAMIC]) {
    if (past.servers > servers) continue;
    const stores = Array.from({ length: servers }, (_, i) => past.stores[Math.min(i, past.stores.length - 1)] as PastStore);
    for (const order of orders === 'all' ? permutations(stores) : [stores]) {
      const key = JSON.stringify([past.committed, order]);
      if (seen.has(key)) continue;
      seen.add(key);
      const name = order.map(({ epochs, zxids }, i) => `S${i + 1} ${epochs.join('/')} [${zxids.map(nameZxid).join(' ')}]`).join(', ');
      const world = worldOf(past, order);
      if (world.used.txns > txns) continue;
      for (const copies of choices(world, damaged))
        worlds.push({ name: `${past.name}: ${name}${lostText(copies)}`, world: without(world, copies) });
    }
  }
  return worlds;
}

/** An entry on the disk of a server. */
interface Copy {
  readonly sid: Sid;
  readonly zxid: Zxid;
}

/** Returns every set of at most `most` copies. */
function choices({ servers }: World, most: number): Copy[][] {
  let chosen: Copy[][] = [[]];
  for (const { sid, store } of servers)
    for (const { zxid } of store.entries)
      chosen = chosen.flatMap((copies) => (copies.length < most ? [copies, [...copies, { sid, zxid }]] : [copies]));
  return chosen;
}

/** Returns the world with these copies made unreadable. */
function without(world: World, copies: readonly Copy[]): World {
  const servers = world.servers.map((server) => {
    const unreadable = copies.filter(({ sid }) => sid === server.sid).map(({ zxid }) => zxid);
    return unreadable.length === 0 ? server : { ...server, store: damage(server.store, unreadable), lost: [server.store] };
  });
  return { ...world, servers };
}

function lostText(copies: readonly Copy[]): string {
  return copies.length === 0 ? '' : `, lost ${copies.map(({ sid, zxid }) => `${nameZxid(zxid)} of S${sid}`).join(', ')}`;
}

function worldOf(past: Past, stores: readonly PastStore[]): World {
  const proposed: ModelTxn[] = [];
  for (const { zxids } of stores)
    for (const zxid of zxids) if (!proposed.some((one) => one.zxid === zxid)) proposed.push({ zxid, content: proposed.length });
  const entry = (zxid: Zxid): ModelTxn => proposed.find((one) => one.zxid === zxid) as ModelTxn;
  const servers = stores.map(({ epochs: [acceptedEpoch, currentEpoch], zxids }, i) =>
    downServer(i + 1, { ...EMPTY_STORE, acceptedEpoch, currentEpoch, entries: zxids.map(entry) }),
  );
  return {
    servers,
    wires: [],
    mail: Array.from({ length: servers.length ** 2 }, () => undefined),
    committed: past.committed.map(entry),
    established: [],
    proposed,
    used: { txns: proposed.length, crashes: 0, timeouts: 0, cuts: 0, elections: 0, wipes: 0, beats: 0, handOvers: 0 },
  };
}

function downServer(sid: number, store: ModelStore): ModelServer {
  const promised = store.acceptedEpoch;
  const fingerprint = { low: 0, high: 0 };
  return { sid, peer: undefined, store, lane: [], timers: NO_TIMERS, answers: [], applied: 0, promised, lost: [], fingerprint };
}

function permutations<T>(items: readonly T[]): T[][] {
  if (items.length <= 1) return [items.slice()];
  return items.flatMap((item, i) => permutations(items.filter((_, at) => at !== i)).map((rest) => [item, ...rest]));
}
