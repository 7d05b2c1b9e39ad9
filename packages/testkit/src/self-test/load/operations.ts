/** Generates client requests. They use few paths, so that different clients conflict. */

import type { Random } from '@quorate/ports';
import {
  type Acl,
  AddWatchMode,
  CREATOR_ALL_ACL,
  CreateMode,
  type CreateRequest,
  type CreateTtlRequest,
  encodeUtf8,
  type MultiOp,
  type MultiReadOp,
  OPEN_ACL_UNSAFE,
  OpCode,
  Permission,
  type Request,
  WatcherType,
} from '@quorate/protocol/internal';
import type { Knobs } from '../../world/knobs.js';
import { between, chance, pick } from '../../world/random-streams.js';
import { ANN, BOB } from '../check/identities.js';
import { limitsPathOf, quotaPathOf, statsPathOf } from '../check/quota-model.js';
import { largeRequests } from './large-requests.js';
import type { TreeSketch } from './tree-sketch.js';

/** The length of the prefix that makes each value unique. */
const DATA_BYTES_MIN = 6;

const DIRECTORIES = 4;
const CHILDREN = 4;

const CHILD_MODES = [
  ...[CreateMode.PERSISTENT, CreateMode.PERSISTENT, CreateMode.PERSISTENT, CreateMode.EPHEMERAL, CreateMode.EPHEMERAL],
  ...[CreateMode.PERSISTENT_SEQUENTIAL, CreateMode.EPHEMERAL_SEQUENTIAL, CreateMode.CONTAINER],
  ...[CreateMode.PERSISTENT_WITH_TTL, CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL],
] as const;

const DIRECTORY_MODES = [CreateMode.PERSISTENT, CreateMode.PERSISTENT, CreateMode.CONTAINER] as const;

const { READ, WRITE, CREATE, DELETE, ADMIN, ALL } = Permission;

/** Restrictive ACLs with various readers and writers. Some client can always replace each one. */
const ACLS: readonly (readonly Acl[])[] = [
  CREATOR_ALL_ACL,
  [by(ANN.id, ALL), anybody(READ)],
  [by(BOB.id, ALL), anybody(WRITE | CREATE | DELETE)],
  [by(ANN.id, READ | ADMIN), by(BOB.id, ALL)],
  [anybody(WRITE | CREATE | DELETE | ADMIN)],
  [by(ANN.id, ALL), by(ANN.id, ALL), anybody(READ | CREATE | ADMIN)],
  [by(BOB.id, READ), anybody(ALL)],
];

/** Quotas as zkCli writes them: soft ones, hard ones, and both. */
const LIMITS: readonly string[] = [
  'count=3,bytes=10',
  'count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=2',
  'count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=4',
  'count=2,bytes=-1=;byteHardLimit=20;countHardLimit=-1',
  'count=-1,bytes=-1=;byteHardLimit=11;countHardLimit=5',
  'count=-1,bytes=-1',
];

/** ACLs that the server must reject. */
const WRONG_ACLS: readonly (readonly Acl[])[] = [[], [{ perms: ALL, id: { scheme: 'nobody', id: 'knows' } }]];

export class Operations {
  readonly #random: Random;
  readonly #sketch: TreeSketch;
  /** The shortest TTL to request. */
  readonly #ttlMs: number;
  readonly #quotas: boolean;
  #count = 0;

  constructor(random: Random, sketch: TreeSketch, knobs: Knobs) {
    this.#random = random;
    this.#sketch = sketch;
    this.#ttlMs = knobs.ttlTicksMin * knobs.tickTimeMs;
    this.#quotas = knobs.quotas !== 'none';
  }

  next(): Request {
    if (this.#quotas && chance(this.#random, 60)) return this.#quota();
    const draw = between(this.#random, 0, 99);
    if (draw < 20) return this.#create();
    if (draw < 32) return { type: OpCode.setData, path: this.#path(), data: this.#data(), version: this.#version() };
    if (draw < 43) return { type: OpCode.delete, path: this.#pathToDelete(), version: this.#version() };
    if (draw < 67) return this.#read();
    if (draw < 70) return { type: OpCode.addWatch, path: this.#watchedPath(), mode: pick(this.#random, Object.values(AddWatchMode)) };
    if (draw < 74) return this.#checkOrRemoveWatches();
    if (draw < 78) return { type: OpCode.getACL, path: this.#path() };
    if (draw < 82) return { type: OpCode.setACL, path: this.#path(), acl: this.#acl(600), version: this.#version() };
    if (draw < 90) return chance(this.#random, 200) ? this.#dependentMulti() : this.#multi();
    if (draw < 94) return { type: OpCode.sync, path: this.#path() };
    if (draw < 98) return this.#otherRead();
    return this.#invalidRequest();
  }

  /** Returns a setACL followed by requests that it may forbid, so that their order matters. */
  restriction(): readonly Request[] {
    const path = this.#path();
    return [
      { type: OpCode.setACL, path, acl: pick(this.#random, ACLS), version: -1 },
      { type: OpCode.setData, path, data: this.#data(), version: -1 },
      { type: OpCode.getData, path, watch: false },
    ];
  }

  /** Returns a sync and the read that waits for it. */
  freshRead(): readonly Request[] {
    return [{ type: OpCode.sync, path: this.#path() }, this.#read()];
  }

  /** Returns a write and some reads that must wait for it. */
  beforeProof(): readonly Request[] {
    const write: Request = { type: OpCode.setData, path: this.#path(), data: this.#data(), version: -1 };
    return [write, ...[1, 2, 3].map((): Request => ({ type: OpCode.getData, path: this.#path(), watch: false }))];
  }

  /** Returns a request that creates an ephemeral znode. */
  ephemeral(): Request {
    const sequential = chance(this.#random, 500);
    const path = sequential ? `${this.#directory()}/s-` : this.#child();
    const flags = sequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
    return { type: OpCode.create, path, data: this.#data(), acl: OPEN_ACL_UNSAFE, flags };
  }

  /** Returns requests that are large in one respect. */
  large(): readonly Request[] {
    return largeRequests(this.#random, this.#directory(), `large-${++this.#count}`);
  }

  /** Returns a request that creates or changes a directory's quota, or reads its usage. */
  #quota(): Request {
    const directory = `/d${between(this.#random, 0, 1)}`;
    const draw = between(this.#random, 0, 9);
    if (draw < 5) return { type: OpCode.getData, path: statsPathOf(directory), watch: chance(this.#random, 200) };
    const limits = encodeUtf8(pick(this.#random, LIMITS));
    if (draw < 7) return { type: OpCode.setData, path: limitsPathOf(directory), data: limits, version: -1 };
    const made = { acl: OPEN_ACL_UNSAFE, flags: CreateMode.PERSISTENT };
    const paths = [quotaPathOf(directory), limitsPathOf(directory), statsPathOf(directory)];
    return { type: OpCode.multi, ops: paths.map((path) => ({ type: OpCode.create, path, data: limits, ...made })) };
  }

  #create(): CreateRequest | CreateTtlRequest {
    const directory = this.#directory();
    if (!this.#sketch.has(directory) || chance(this.#random, 80)) {
      const flags = pick(this.#random, DIRECTORY_MODES);
      return { type: this.#createOpCode(flags), path: directory, data: this.#data(), acl: this.#acl(100), flags };
    }
    const flags = pick(this.#random, CHILD_MODES);
    const sequential =
      flags === CreateMode.PERSISTENT_SEQUENTIAL ||
      flags === CreateMode.EPHEMERAL_SEQUENTIAL ||
      flags === CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL;
    const parent = chance(this.#random, 100) ? this.#child() : directory;
    const path = sequential ? `${parent}/s-` : chance(this.#random, 200) ? this.#grandchild() : this.#missingChild();
    const made = { path, data: this.#data(), acl: this.#acl(300), flags };
    if (flags !== CreateMode.PERSISTENT_WITH_TTL && flags !== CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL)
      return { type: this.#createOpCode(flags), ...made };
    return { type: OpCode.createTTL, ...made, ttl: between(this.#random, this.#ttlMs, this.#ttlMs * 8) };
  }

  /** Picks an opcode that can create a znode of this mode. */
  #createOpCode(flags: CreateMode): CreateRequest['type'] {
    const types = [OpCode.create, OpCode.create2] as const;
    return flags === CreateMode.CONTAINER ? pick(this.#random, [...types, OpCode.createContainer]) : pick(this.#random, types);
  }

  #read(): Request {
    const draw = between(this.#random, 0, 99);
    if (draw < 8) return { type: OpCode.getAllChildrenNumber, path: this.#pathToRead() };
    const type =
      draw < 42 ? OpCode.getData : draw < 68 ? OpCode.exists : pick(this.#random, [OpCode.getChildren, OpCode.getChildren2] as const);
    return { type, path: this.#pathToRead(), watch: chance(this.#random, 350) };
  }

  /** Returns a whoAmI, getEphemerals or multiRead request. */
  #otherRead(): Request {
    const draw = between(this.#random, 0, 3);
    if (draw === 0) return { type: OpCode.whoAmI };
    if (draw === 1) return { type: OpCode.getEphemerals, prefixPath: chance(this.#random, 300) ? '/' : this.#directory() };
    const ops = Array.from({ length: between(this.#random, 0, 4) }, (): MultiReadOp => {
      const type = pick(this.#random, [OpCode.getData, OpCode.getChildren] as const);
      return { type, path: this.#pathToRead(), watch: chance(this.#random, 100) };
    });
    return { type: OpCode.multiRead, ops };
  }

  /** Returns a request about watches that may or may not exist. */
  #checkOrRemoveWatches(): Request {
    const type = chance(this.#random, 300) ? OpCode.checkWatches : OpCode.removeWatches;
    return { type, path: this.#watchedPath(), watcherType: pick(this.#random, Object.values(WatcherType)) };
  }

  /** Picks from only a few paths, so that removeWatches often finds a watch. */
  #watchedPath(): string {
    return chance(this.#random, 150) ? '/' : this.#directory();
  }

  #multi(): Request {
    const ops: MultiOp[] = [];
    const count = between(this.#random, 0, 4);
    for (let i = 0; i < count; i++) {
      const draw = between(this.#random, 0, 3);
      if (draw === 0) ops.push(this.#create());
      else if (draw === 1) ops.push({ type: OpCode.setData, path: this.#path(), data: this.#data(), version: -1 });
      else if (draw === 2) ops.push({ type: OpCode.delete, path: this.#pathToDelete(), version: -1 });
      else ops.push({ type: OpCode.check, path: this.#path(), version: this.#version() });
    }
    return { type: OpCode.multi, ops };
  }

  /** Returns a multi in which each operation depends on the earlier ones. */
  #dependentMulti(): Request {
    const path = this.#missingChild();
    const { data, acl } = { data: this.#data(), acl: OPEN_ACL_UNSAFE };
    const numbered = { type: OpCode.create, path: `${path}/s-`, data, acl, flags: CreateMode.PERSISTENT_SEQUENTIAL } as const;
    const ops: MultiOp[] = [
      { type: OpCode.create2, path, data, acl, flags: CreateMode.PERSISTENT },
      numbered,
      { type: OpCode.setData, path, data: this.#data(), version: 0 },
      { type: OpCode.delete, path: `${path}/s-0000000000`, version: 0 },
      numbered,
      { type: OpCode.check, path, version: 1 },
      { type: OpCode.delete, path: `${path}/s-0000000001`, version: -1 },
      { type: OpCode.delete, path, version: 1 },
    ];
    return { type: OpCode.multi, ops: ops.slice(0, between(this.#random, 2, ops.length)) };
  }

  /** Returns a request that the server must reject. */
  #invalidRequest(): Request {
    const draw = between(this.#random, 0, 5);
    const path = this.#child();
    const { data, acl } = { data: this.#data(), acl: OPEN_ACL_UNSAFE };
    if (draw === 0)
      return { type: OpCode.delete, path: pick(this.#random, ['/', '/zookeeper', '/zookeeper/quota']), version: this.#version() };
    if (draw === 1) return { type: OpCode.create, path: `${this.#path()}/`, data, acl, flags: CreateMode.PERSISTENT };
    if (draw === 2) return { type: OpCode.create, path, data, acl: pick(this.#random, WRONG_ACLS), flags: CreateMode.EPHEMERAL };
    if (draw === 3) return { type: OpCode.setACL, path: this.#path(), acl: pick(this.#random, WRONG_ACLS), version: this.#version() };
    if (draw === 4) return { type: OpCode.createTTL, path, data, acl, flags: CreateMode.PERSISTENT_WITH_TTL, ttl: 0 };
    return { type: OpCode.createContainer, path, data, acl, flags: pick(this.#random, [CreateMode.PERSISTENT, CreateMode.EPHEMERAL]) };
  }

  #pathToDelete(): string {
    const leaf = chance(this.#random, 700) ? this.#sketch.pick(this.#random, (path) => this.#sketch.isLeaf(path)) : undefined;
    return leaf ?? this.#path();
  }

  #directory(): string {
    return `/d${between(this.#random, 0, DIRECTORIES - 1)}`;
  }

  #child(): string {
    return `${this.#directory()}/c${between(this.#random, 0, CHILDREN - 1)}`;
  }

  /** Picks a path that probably does not exist, in a directory that probably does. */
  #missingChild(): string {
    for (let tries = 0; tries < CHILDREN; tries++) {
      const child = this.#child();
      if (!this.#sketch.has(child) && this.#sketch.has(child.slice(0, child.lastIndexOf('/')))) return child;
    }
    return this.#child();
  }

  /** Picks a path at depth three. Its parent may be missing or ephemeral, so creation may fail. */
  #grandchild(): string {
    return `${this.#sketch.pick(this.#random, (path) => path.includes('/c') && !path.endsWith('/g')) ?? this.#child()}/g`;
  }

  /** Picks a path, usually one that is believed to exist. */
  #path(): string {
    const known = chance(this.#random, 650) ? this.#sketch.pick(this.#random, () => true) : undefined;
    if (known !== undefined) return known;
    const draw = between(this.#random, 0, 99);
    if (draw < 35) return this.#directory();
    return draw < 90 ? this.#child() : `${this.#child()}/g`;
  }

  #pathToRead(): string {
    return chance(this.#random, 30) ? '/' : this.#path();
  }

  /** Returns a restrictive ACL with the given probability, or else the open ACL. */
  #acl(permille: number): readonly Acl[] {
    return chance(this.#random, permille) ? pick(this.#random, ACLS) : OPEN_ACL_UNSAFE;
  }

  /** Returns −1 (any version) or a guess. */
  #version(): number {
    return chance(this.#random, 600) ? -1 : between(this.#random, 0, 4);
  }

  #data(): Uint8Array | null {
    if (chance(this.#random, 40)) return null;
    this.#count++;
    const draw = this.#random.uint32();
    const data = new Uint8Array(lengthOf(draw));
    data.set([this.#count >>> 8, this.#count, draw >>> 24, draw >>> 16, draw >>> 8, draw]);
    return data;
  }
}

/** Returns 6, except for one draw in 256, which gives a length of any magnitude up to 256 KiB. */
function lengthOf(draw: number): number {
  if ((draw & 0xff) !== 0) return DATA_BYTES_MIN;
  return DATA_BYTES_MIN + ((draw >>> 14) >>> ((draw >>> 8) & 0xf));
}

function by(id: string, perms: number): Acl {
  return { perms, id: { scheme: 'digest', id } };
}

function anybody(perms: number): Acl {
  return { perms, id: { scheme: 'world', id: 'anyone' } };
}
