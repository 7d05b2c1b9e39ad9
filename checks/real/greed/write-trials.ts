/** The limits on requests in flight, on transactions, and on what writes leave in the heap. */
import { OpCode } from '@quorate/protocol';
import { create, login, longAcl, multi, repeated, setData, times } from './pipeline.ts';
import type { Trial } from './small-server.ts';

const CLOSE = { type: OpCode.closeSession } as const;
const EPHEMERAL_SEQUENTIAL = 3;

const remove = (path: string) => ({ type: OpCode.delete, path, version: -1 }) as const;

/** Returns an ACL that stands for all ids of its connection, this many times. */
const authAcl = (length: number, first = 0) => times(length, (n) => ({ perms: 31 + 32 * (first + n), id: { scheme: 'auth', id: '' } }));

export const WRITE_TRIALS: readonly Trial[] = [
  {
    name: 'a request is too large',
    answers: 'closed',
    async run(server) {
      const client = await server.connect();
      return client.send([setData('/', 2 ** 20)]);
    },
  },
  {
    name: 'many connections pipeline tiny writes',
    answers: 'OK',
    async run(server) {
      return server.together(120, (client) => client.send(repeated(3_000, setData('/'))));
    },
  },
  {
    name: 'many connections write large values',
    answers: 'OK',
    async run(server) {
      return server.together(60, (client) => client.send(repeated(3, setData('/', 1e6))));
    },
  },
  {
    name: 'many connections send multis of tiny writes',
    isShort: true,
    answers: 'OK',
    async run(server) {
      return server.together(12, (client) => client.send(repeated(2, multi(repeated(45_000, setData('/'))))));
    },
  },
  {
    name: 'huge names come and go',
    answers: 'OK',
    async run(server) {
      const client = await server.connect();
      const paths = times(140, (n) => `/${n}ж`.padEnd(500_000, 'x'));
      return client.send(paths.flatMap((path) => [create(path), remove(path)]));
    },
  },
  {
    name: 'long ACLs come and go',
    answers: 'OK',
    async run(server) {
      const client = await server.connect();
      const acl = longAcl(30_000);
      return client.send(times(40, (n) => [create(`/${n}`, { acl }), remove(`/${n}`)]).flat());
    },
  },
  {
    name: 'a pipeline expands many ids into ACLs',
    answers: 'BAD_ARGUMENTS OK',
    async run(server) {
      const client = await server.connect();
      await client.send(times(1_300, login));
      const set = (length: number) => ({ type: OpCode.setACL, path: '/a', acl: authAcl(length), version: -1 }) as const;
      const creates = times(10_000, (n) => create(`/${n}`, { acl: longAcl(1) }));
      return client.send([create('/a'), ...repeated(1_500, set(1)), ...repeated(5, set(90)), set(1_000), multi(creates)]);
    },
  },
  {
    name: 'different ACLs pile up',
    answers: 'QUOTA_EXCEEDED',
    async run(server) {
      const client = await server.connect();
      await client.send(times(1_300, login));
      return client.untilRefused('OK', (round) => [create(`/${round}`, { acl: authAcl(20, round) })]);
    },
  },
  {
    name: 'a session ends with very many ephemerals',
    answers: 'OK QUOTA_EXCEEDED',
    async run(server) {
      const client = await server.connect();
      return [
        await client.untilRefused('OK', () => repeated(5_000, create('/e', { flags: EPHEMERAL_SEQUENTIAL }))),
        await client.send([CLOSE]),
      ];
    },
  },
  {
    name: 'a session ends with ephemerals below a long name',
    answers: 'OK QUOTA_EXCEEDED',
    async run(server) {
      const client = await server.connect();
      const parent = '/ж'.padEnd(10_000, 'x');
      await client.send([create(parent)]);
      return [
        await client.untilRefused('OK', () => repeated(100, create(`${parent}/e`, { flags: EPHEMERAL_SEQUENTIAL }))),
        await client.send([CLOSE]),
      ];
    },
  },
  {
    name: 'a chain of znodes is very deep',
    answers: 'OK',
    async run(server) {
      const client = await server.connect();
      return client.send(times(5_000, (depth) => create('/a'.repeat(depth + 1))));
    },
  },
  {
    name: 'the limits of a quota are huge',
    answers: 'BAD_ARGUMENTS OK',
    async run(server) {
      const client = await server.connect();
      const quota = [create('/zookeeper/quota/a'), create('/zookeeper/quota/a/zookeeper_limits', { bytes: 1e6 })];
      return client.send([create('/a'), ...quota, multi(repeated(20_000, setData('/a')))]);
    },
  },
];
