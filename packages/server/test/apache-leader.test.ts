/** No txn from an Apache leader may stop a Quorate server. */
import {
  encodeTxn,
  InvariantError,
  JuteWriter,
  makeZxid,
  OPEN_ACL_UNSAFE,
  OpCode,
  type Txn,
  type TxnDigest,
  type Zxid,
} from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { zookeeperPayloads } from '../src/apache/apache-payloads.ts';
import type { Member } from '../src/member.ts';
import { followerOf } from './support/follower.ts';

const SESSION = 7n;

/** Delivers txns as an Apache leader would. */
class Leader {
  readonly member: Member;
  #zxid = makeZxid(1, 0);

  constructor(member = followerOf()) {
    this.member = member;
  }

  deliver(txn: Txn, digest?: TxnDigest): void {
    this.#zxid = (this.#zxid + 1) as Zxid;
    this.deliverBytes(encodeTxn({ clientId: SESSION, cxid: 1, zxid: this.#zxid, time: 1, type: txn.type }, txn, digest));
  }

  deliverBytes(bytes: Uint8Array, zxid = this.#zxid): void {
    this.#zxid = zxid;
    this.member.deliver({ zxid, payloads: [zookeeperPayloads.txn?.(bytes) ?? bytes] });
  }

  create(path: string, parentCVersion: number, digest?: TxnDigest): void {
    this.deliver({ type: OpCode.create, path, data: null, acl: OPEN_ACL_UNSAFE, ephemeral: true, parentCVersion }, digest);
  }

  has(path: string): boolean {
    return this.member.database.tree.find(path) !== undefined;
  }
}

const WRONG: TxnDigest = { version: 2, high: 1, low: 1 };

describe('txns from an Apache leader', () => {
  it('may carry a digest that differs from the tree, which is only counted', () => {
    const leader = new Leader();
    leader.create('/a', 1, WRONG);
    leader.create('/b', 2, WRONG);
    expect([leader.has('/b'), leader.member.database.disagreements]).toEqual([true, 2]);
    const right = new Leader();
    right.create('/a', 1);
    right.create('/b', 2);
    right.create('/c', 3);
    leader.create('/c', 3, { ...(right.member.database.tree.digest as TxnDigest) });
    expect(leader.member.database.disagreements).toBe(0);
  });

  it('differ from Quorate txns, for which a wrong digest is fatal', () => {
    const member = followerOf();
    const txn = { type: OpCode.create, path: '/a', data: null, acl: OPEN_ACL_UNSAFE, ephemeral: false, parentCVersion: 1 } as const;
    const payload = encodeTxn({ clientId: SESSION, cxid: 1, zxid: makeZxid(1, 1), time: 1, type: txn.type }, txn, WRONG);
    expect(() => member.deliver({ zxid: makeZxid(1, 1), payloads: [payload] })).toThrow(InvariantError);
  });

  it('are skipped if they can have no effect', () => {
    const leader = new Leader();
    leader.create('/a', 1);
    leader.create('/nowhere/b', 1);
    leader.deliver({ type: OpCode.setData, path: '/nowhere', data: null, version: 3 });
    leader.deliver({ type: OpCode.delete, path: '/nowhere' });
    const writer = new JuteWriter();
    writer.long(SESSION);
    writer.int(1);
    writer.zxid(makeZxid(1, 5));
    writer.longNumber(1);
    writer.int(99);
    leader.deliverBytes(writer.finish(), makeZxid(1, 5));
    leader.create('/b', 2);
    expect([leader.has('/b'), leader.member.database.lastZxid]).toEqual([true, makeZxid(1, 6)]);
    expect(leader.member.database.disagreements).toBe(Number.POSITIVE_INFINITY);
  });

  it('are reported and trigger a snapshot if they cannot be applied', () => {
    const calls: unknown[] = [];
    const options = { onPassedOver: (zxid: Zxid, error: Error) => calls.push(zxid, error.name) };
    const leader = new Leader(followerOf({ renew: () => calls.push('renew') }, options));
    leader.create('/a', 1);
    expect(calls).toEqual([]);
    leader.deliverBytes(Uint8Array.of(1, 2, 3, 4, ...new Uint8Array(28)), makeZxid(1, 2));
    expect(calls).toEqual([makeZxid(1, 2), 'ProtocolError', 'renew']);
  });

  it('end a session without naming its ephemerals (closeSessionTxn.enabled=false)', () => {
    const leader = new Leader();
    leader.create('/a', 1);
    leader.deliver({ type: OpCode.closeSession, paths: null });
    expect(leader.has('/a')).toBe(false);
  });

  it('leave the counter of a parent at 2^31 − 1', () => {
    const leader = new Leader();
    leader.create('/a', 0x7fff_ffff);
    leader.create('/b', -0x8000_0000);
    const { tree } = leader.member.database;
    expect(tree.cversion(tree.find('/') as never)).toBe(0x7fff_ffff);
  });
});

it('a configuration that this server cannot use is refused before it is logged', () => {
  const header = { clientId: SESSION, cxid: 1, zxid: makeZxid(1, 1), time: 0, type: OpCode.setData };
  const txn = { type: OpCode.setData, path: '/zookeeper/config', version: -1, isReconfig: true } as const;
  const propose = (text: string) => () => zookeeperPayloads.txn?.(encodeTxn(header, { ...txn, data: new TextEncoder().encode(text) }));
  expect(propose('server.254=a:1:2')).not.toThrow();
  expect(propose('server.255=a:1:2')).toThrow('sids must be 1 to 254');
});
