import { type Acl, ErrorCode, EventType, OPEN_ACL_UNSAFE, OpCode, type Request, WatcherType } from '@quorate/protocol';
import type { NodeHandle } from '@quorate/tree';
import { expect, test } from 'vitest';
import { canBeForwarded, REPLY_BYTES_MAX, REQUEST_BYTES_MAX, TXN_BYTES_MAX } from '../src/messages/sizes.ts';
import { WATCHED_PATHS_LENGTH_MAX } from '../src/state/watch-events.ts';
import { TestEnsemble } from './support/test-ensemble.ts';

const AUTH: readonly Acl[] = [{ perms: 31, id: { scheme: 'auth', id: '' } }];

const create = (path: string, { flags = 0, acl = OPEN_ACL_UNSAFE, bytes = 0 } = {}) =>
  ({ type: OpCode.create, path, data: new Uint8Array(bytes), acl, flags }) as const;

test('a session closes and fires watches even if the paths of its ephemerals do not fit in a txn', () => {
  const ensemble = new TestEnsemble(1).ready();
  const owner = ensemble.client(ensemble.leader);
  const watcher = ensemble.client(ensemble.leader);
  const parent = `/${'x'.repeat(1_000_000)}`;
  owner.send(create(parent));
  for (let bytes = 0; bytes <= TXN_BYTES_MAX; bytes += parent.length) owner.send(create(`${parent}/${bytes}`, { flags: 1 }));
  ensemble.settle();
  watcher.send({ type: OpCode.exists, path: `${parent}/0`, watch: true });
  const txnLengths: number[] = [];
  ensemble.onEffect = (_sid, effect) => {
    if (effect.type === 'deliver') txnLengths.push(...effect.run.payloads.map(({ length }) => length));
  };
  // This ephemeral is still pending when the leader prepares the closeSession.
  owner.send(create(`${parent}/last`, { flags: 1 }));
  owner.send({ type: OpCode.closeSession });
  ensemble.settle();
  expect(watcher.messages.at(-1)).toMatchObject({ kind: 'event', type: EventType.nodeDeleted });
  expect(txnLengths.at(-1)).toBeLessThan(TXN_BYTES_MAX);
  const { tree } = ensemble.leader;
  expect([tree.ephemeralCount, tree.childCount(tree.find(parent) as NodeHandle)]).toEqual([0, 0]);
});

test('a multi whose txn would be too large is refused as a whole', () => {
  const ensemble = new TestEnsemble().ready();
  const client = ensemble.client(ensemble.leader);
  for (let user = 0; user < 1000; user++)
    client.send({ type: OpCode.auth, authType: 0, scheme: 'digest', auth: new TextEncoder().encode(`${user}:x`) });
  const ops = Array.from({ length: 1000 }, (_, index) => create(`/n${index}`, { acl: AUTH }));
  client.send({ type: OpCode.multi, ops });
  client.send(create('/after', { acl: AUTH }));
  ensemble.settle();
  const [multi, after] = client.messages.slice(-2);
  if (multi?.kind !== 'reply' || multi.response?.type !== OpCode.multi) throw new Error('a multi has results');
  const errors = multi.response.results.map((result) => (result.type === OpCode.error ? result.err : undefined));
  expect(new Set(errors)).toEqual(new Set([ErrorCode.OK, ErrorCode.BAD_ARGUMENTS, ErrorCode.RUNTIME_INCONSISTENCY]));
  expect(after).toMatchObject({ kind: 'reply', err: ErrorCode.OK });
});

test('ids beyond the limit are refused, and their connection ends', () => {
  const ensemble = new TestEnsemble(1).ready();
  const client = ensemble.client(ensemble.leader);
  client.send({ type: OpCode.auth, authType: 0, scheme: 'digest', auth: new Uint8Array(70_000).fill(0x61) });
  ensemble.settle();
  expect(client.messages.at(-1)).toMatchObject({ err: ErrorCode.AUTH_FAILED });
  expect(client.isClosed).toBe(true);
});

test.each([
  ['data', (bytes: number): Request => create('/a', { bytes })],
  ['names in ASCII', (bytes: number): Request => create(`/${'a'.repeat(bytes)}`)],
  ['names of three bytes a letter', (bytes: number): Request => create(`/${'漢'.repeat(Math.ceil(bytes / 3))}`)],
])('a request with %s is sent to a leader up to the limit', (_what, request) => {
  expect(canBeForwarded(request(REQUEST_BYTES_MAX - 100))).toBe(true);
  expect(canBeForwarded(request(REQUEST_BYTES_MAX))).toBe(false);
});

test('watches of one connection have a limit in bytes', () => {
  const ensemble = new TestEnsemble(1).ready();
  const client = ensemble.client(ensemble.leader);
  const answers: number[] = [];
  const path = `/${'x'.repeat(900_000)}/a`;
  for (let watches = 0; watches * path.length < WATCHED_PATHS_LENGTH_MAX + path.length; watches++) {
    client.send({ type: OpCode.exists, path: `/${watches}${path}`, watch: true });
    const answer = client.messages.at(-1);
    answers.push(answer?.kind === 'reply' ? answer.err : 0);
  }
  expect(new Set(answers.slice(0, -1))).toEqual(new Set([ErrorCode.NO_NODE]));
  expect(answers.at(-1)).toBe(ErrorCode.QUOTA_EXCEEDED);
  // Removing a watch frees its space.
  client.send({ type: OpCode.removeWatches, path: `/0${path}`, watcherType: WatcherType.data });
  client.send({ type: OpCode.exists, path, watch: true });
  expect(client.messages.at(-1)).toMatchObject({ err: ErrorCode.NO_NODE });
});

test('a multiRead gives as many values as a reply has room for', () => {
  const ensemble = new TestEnsemble(1).ready();
  const client = ensemble.client(ensemble.leader);
  client.send(create('/a', { bytes: 1_000_000 }));
  ensemble.settle();
  client.send({
    type: OpCode.multiRead,
    ops: Array.from({ length: 10_000 }, () => ({ type: OpCode.getData, path: '/a', watch: false }) as const),
  });
  const reply = client.messages.at(-1);
  if (reply?.kind !== 'reply' || reply.response?.type !== OpCode.multiRead) throw new Error('a multiRead has results');
  const values = reply.response.results.filter(({ type }) => type === OpCode.getData);
  expect(values.length).toBe(Math.floor(REPLY_BYTES_MAX / 1_000_000));
});
