import assert from 'node:assert/strict';
import { ErrorCode, NO_ZXID, OPEN_ACL_UNSAFE, OpCode, type ServerMessage } from '@quorate/protocol';
import { describe, expect, it } from 'vitest';
import { Outbox, WAITING_BYTES_MAX } from '../src/connections/outbox.ts';
import { REPLY_BYTES_MAX } from '../src/messages/sizes.ts';
import { type LongList, LongLists, NAMES_PER_STEP, SHORT_LIST_MAX } from '../src/requests/long-lists.ts';
import type { LocalAnswer } from '../src/requests/reads.ts';
import type { RecordedClient } from './support/recorded-client.ts';
import { TestEnsemble } from './support/test-ensemble.ts';

const NAMES = Array.from({ length: SHORT_LIST_MAX + 100 }, (_, index) => `c${index}`);
const LIST = { type: OpCode.getChildren2, path: '/long', watch: false } as const;

function filled(): TestEnsemble {
  const ensemble = new TestEnsemble(1).ready();
  const client = ensemble.client(ensemble.leader);
  client.create('/long');
  for (let first = 0; first < NAMES.length; first += 1_000) {
    const paths = NAMES.slice(first, first + 1_000).map((name) => `/long/${name}`);
    client.send({
      type: OpCode.multi,
      ops: paths.map((path) => ({ type: OpCode.create, path, data: null, acl: OPEN_ACL_UNSAFE, flags: 0 })),
    });
  }
  ensemble.settle();
  return ensemble;
}

function childrenOf(client: RecordedClient, xid: number): string {
  const response = client.reply(xid)?.response;
  assert(response?.type === OpCode.getChildren2 || response?.type === OpCode.getChildren);
  return response.children.join();
}

function listOf(names: readonly string[]): LongList {
  return { count: names.length, names: names.values(), respond: (children) => ({ type: OpCode.getChildren, children }) };
}

describe('a long list of children', () => {
  const ensemble = filled();
  const connect = (): RecordedClient => ensemble.client(ensemble.leader);

  it('shows one moment, before the events of the writes that pass it', () => {
    const [reader, writer] = [connect(), connect()];
    const last = `/long/${NAMES.at(-1)}`;
    const { lastZxid } = ensemble.leader;
    const xids = [reader.send({ ...LIST, watch: true }), reader.exists(last)] as const;
    const deletion = writer.delete(last);
    while (writer.err(deletion) === undefined) ensemble.clock.step();
    expect(reader.messages.map(({ kind }) => kind)).toEqual(['connected']);
    ensemble.settle();
    expect(reader.messages.map(({ kind }) => kind)).toEqual(['connected', 'reply', 'event', 'reply']);
    expect(childrenOf(reader, xids[0])).toBe(NAMES.join());
    expect(reader.reply(xids[0])).toMatchObject({ zxid: lastZxid, response: { stat: { numChildren: NAMES.length } } });
    expect(reader.err(xids[1])).toBe('NO_NODE');
    writer.create(last);
    ensemble.settle();
  });

  it('keeps its place among the writes of its connection, up to the end of the session', () => {
    const client = connect();
    const xids = [
      client.create('/long/new'),
      client.send(LIST),
      client.delete('/long/new'),
      client.send({ ...LIST, type: OpCode.getChildren }),
      client.send({ type: OpCode.closeSession }),
    ] as const;
    ensemble.settle();
    expect(client.replies.map(({ xid }) => xid)).toEqual(xids);
    expect([childrenOf(client, xids[1]), childrenOf(client, xids[3])]).toEqual([[...NAMES, 'new'].join(), NAMES.join()]);
    expect(client.isClosed).toBe(true);
  });

  it('is not built for a connection that has ended', () => {
    const [gone, staying] = [connect(), connect()];
    gone.send(LIST);
    const xid = staying.send(LIST);
    gone.drop();
    let steps = 0;
    for (; staying.reply(xid) === undefined; steps++) ensemble.clock.step();
    expect(steps).toBeLessThan((1.5 * NAMES.length) / NAMES_PER_STEP);
    expect(gone.replies).toEqual([]);
  });

  it('ends a connection that asks for more lists than may wait', () => {
    const client = connect();
    client.send({ type: OpCode.sync, path: '/' });
    for (let i = 0; i < WAITING_BYTES_MAX / NAMES.length / 4 + 1; i++) client.send(LIST);
    ensemble.settle();
    expect([client.isClosed, client.replies.length]).toEqual([true, 2]);
  });

  it('needs the permission to read', () => {
    const client = connect();
    client.send({ type: OpCode.setACL, path: '/long', acl: [{ perms: 16, id: { scheme: 'world', id: 'anyone' } }], version: -1 });
    const xid = client.send(LIST);
    client.send({ type: OpCode.setACL, path: '/long', acl: OPEN_ACL_UNSAFE, version: -1 });
    ensemble.settle();
    expect(client.err(xid)).toBe('NO_AUTH');
  });

  it.each([
    [REPLY_BYTES_MAX / 1024, ErrorCode.OK],
    [REPLY_BYTES_MAX / 1024 + 1, ErrorCode.BAD_ARGUMENTS],
  ])('of %i entries of 1 KiB has the error code %i', (count, err) => {
    const answers: LocalAnswer[] = [];
    const names = Array.from({ length: count }, (_, index) => (index === 0 ? 'é'.repeat(510) : 'x'.repeat(1020)));
    new LongLists(ensemble.clock, assert.ifError).build(listOf(names), { isClosed: false, onListed: (answer) => answers.push(answer) });
    ensemble.settle();
    expect(answers.map((answer) => answer.err)).toEqual([err]);
  });
});

it('an outbox takes no message after one that had no room', () => {
  const outbox = new Outbox();
  const reply: ServerMessage = { kind: 'reply', xid: 1, zxid: NO_ZXID, err: 0, response: undefined };
  const huge = { ...listOf([]), count: WAITING_BYTES_MAX };
  expect([outbox.tryPush(reply, huge), outbox.tryPush(reply), outbox.hasOverflown]).toEqual([true, false, true]);
  outbox.complete({ err: 0, response: undefined }, () => {});
  expect(outbox.tryPush(reply)).toBe(false);
});
