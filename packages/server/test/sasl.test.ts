import type { SaslMechanism, SaslStep } from '@quorate/ports';
import { type Acl, OpCode } from '@quorate/protocol';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LOGIN_MS_MAX, LOGINS_MAX, ROUNDS_MAX, TOKEN_BYTES_MAX } from '../src/access/sasl-logins.ts';
import type { ClientLink, SaslServerOptions, Server, ServerOptions } from '../src/index.ts';
import { checkChosenOption } from '../src/internal.ts';
import type { RecordedClient } from './support/recorded-client.ts';
import { TestEnsemble, TICK_MS } from './support/test-ensemble.ts';

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const token = (text: string) => ({ type: OpCode.sasl, token: bytes(text) }) as const;
const only = (scheme: string, id: string): readonly Acl[] => [{ perms: 31, id: { scheme, id } }];
const REQUIRED = 'SESSION_CLOSED_REQUIRE_SASL_AUTH';

/** A mechanism that believes `as NAME`, asks again after `more`, and never answers `wait`. */
function answerTo(text: string): SaslStep | Error | undefined {
  if (text === 'throw') throw new Error('a bug');
  if (text.startsWith('answer ')) return JSON.parse(text.slice('answer '.length));
  if (text === 'wait') return undefined;
  if (text === 'more') return { token: bytes('again'), isComplete: false };
  if (!text.startsWith('as ')) return new Error('the password is wrong');
  return { token: null, isComplete: true, authenticationId: text.slice(3), authorizationId: 'root' };
}

class World {
  readonly ensemble: TestEnsemble;
  readonly reasons: string[] = [];
  /** The exchanges that were begun and not closed. */
  open = 0;

  constructor(sasl: SaslServerOptions = {}, options: Partial<ServerOptions> = {}, size = 1) {
    const mechanism: SaslMechanism = {
      name: 'TEST',
      begin: () => {
        this.open++;
        return {
          step: (sent, done) => {
            const answer = answerTo(new TextDecoder().decode(sent));
            if (answer !== undefined) this.ensemble.clock.defer(() => done(answer));
          },
          close: () => void this.open--,
        };
      },
    };
    this.ensemble = new TestEnsemble(size, {
      sasl: { mechanism, ...sasl },
      maxSessionTimeoutMs: 10 * LOGIN_MS_MAX,
      onAuthFailure: ({ reason }) => this.reasons.push(reason),
      ...options,
    }).ready();
  }

  /** Connects, to a follower if there is one, and sends the tokens. */
  client(tokens: readonly string[] = [], link: Partial<ClientLink> = {}): RecordedClient {
    const server: Server = this.ensemble.followers[0] ?? this.ensemble.leader;
    const client = this.ensemble.client(server, { timeOut: 10 * LOGIN_MS_MAX }, link);
    for (const text of tokens) client.send(token(text));
    this.ensemble.settle();
    return client;
  }

  /** Returns the error name of a request that was just sent. */
  err(client: RecordedClient, xid: number): string | undefined {
    this.ensemble.settle();
    return client.err(xid);
  }

  ids(client: RecordedClient): string | undefined {
    const xid = client.send({ type: OpCode.whoAmI });
    this.ensemble.settle();
    const response = client.reply(xid)?.response;
    return response?.type === OpCode.whoAmI ? response.clientInfo.map(({ scheme, id }) => `${scheme}:${id}`).join(' ') : undefined;
  }
}

describe('a login', () => {
  it('adds the name that was proved, not the one that was asked for', () => {
    const world = new World();
    const client = world.client(['more', 'as bob']);
    expect(client.replies.map(({ response }) => response)).toEqual([token('again'), { type: OpCode.sasl, token: null }]);
    expect([world.ids(client), world.open, world.reasons]).toEqual(['sasl:bob', 0, []]);
  });

  it('counts for the requests behind it, and not for those before it', () => {
    const world = new World({}, {}, 3);
    const client = world.client();
    client.create('/a', { acl: only('sasl', 'bob') });
    const xids = [client.setData('/a', 'x'), client.getData('/a'), client.send(token('as bob')), client.setData('/a', 'y')];
    world.ensemble.settle();
    expect(xids.map((xid) => client.err(xid))).toEqual(['NO_AUTH', 'NO_AUTH', 'OK', 'OK']);
    expect(client.replies.map(({ xid }) => xid)).toEqual([1, ...xids]);
  });

  it.each([
    [['wrong'], 'the password is wrong'],
    [['throw'], 'a bug'],
    [['answer {"message":"no such user"}'], 'no such user'],
    [['answer "no such user"'], 'no such user'],
    [['answer null'], 'has given no step'],
    [['as '], 'no name'],
    [['as a@b@c'], 'not of the form'],
    [['as bob', 'as alice'], 'after its login ended'],
    [[`as ${'x'.repeat(TOKEN_BYTES_MAX - 3)}`], 'ids exceed'],
    [['x'.repeat(TOKEN_BYTES_MAX + 1)], 'the limit is 65536'],
    [Array.from({ length: ROUNDS_MAX + 1 }, () => 'more'), 'more than 10 SASL tokens'],
  ])('that fails gets AUTH_FAILED with a null token, and a reason (%#)', (tokens, reason) => {
    const world = new World();
    const client = world.client([...tokens, 'as eve']);
    expect(client.replies.slice(tokens.length - 1)).toMatchObject([{ err: -115, response: { token: null } }]);
    expect([client.isClosed, world.open, world.reasons]).toEqual([true, 0, [expect.stringContaining(reason)]]);
    expect(world.ensemble.leader.counts.authFailures).toBe(1);
  });

  it('that fails leaves the client connected with allowFailedClients, but gives it no second try', () => {
    const world = new World({ allowFailedClients: true });
    const client = world.client(['wrong', 'as bob']);
    expect([client.replies.map(({ err }) => err), world.ids(client)]).toEqual([[0, 0], '']);
  });

  it('at a server without SASL is reported, and a client that keeps trying is told to give up', () => {
    const world = new World({}, { sasl: undefined });
    const client = world.client(Array.from({ length: ROUNDS_MAX + 5 }, () => ''));
    expect(client.replies.map(({ err }) => err)).toEqual([...Array.from({ length: ROUNDS_MAX }, () => 0), -115]);
    expect(world.reasons[0]).toContain('this server has no mechanism');
  });

  it.each(['more', 'wait'])('that stalls after "%s" loses its connection, without a final error', (text) => {
    const world = new World();
    const [stalled, done] = [world.client([text]), world.client(['as bob'])];
    world.ensemble.run(LOGIN_MS_MAX - TICK_MS);
    expect(stalled.isClosed).toBe(false);
    world.ensemble.run(2 * TICK_MS);
    expect([stalled.isClosed, done.isClosed, world.open]).toEqual([true, false, 0]);
    expect(stalled.replies.filter(({ err }) => err !== 0)).toEqual([]);
  });

  it('beyond the limit of a server loses its connection, until another has ended', () => {
    const world = new World();
    const first = Array.from({ length: LOGINS_MAX }, () => world.client(['more']))[0] as RecordedClient;
    const late = world.client(['as bob']);
    expect([late.isClosed, late.replies, world.reasons]).toEqual([true, [], ['4096 other logins are in progress']]);
    first.drop();
    expect(world.ids(world.client(['as bob']))).toBe('sasl:bob');
  });

  it('in any order with other requests and a drop, answers in order and frees the exchange', async () => {
    const steps = fc.array(fc.constantFrom('more', 'as bob', 'wrong', 'throw', 'wait', 'write', 'read', 'sync', 'settle'));
    await fc.assert(
      fc.property(steps, fc.boolean(), (texts, allowFailedClients) => {
        const world = new World({ allowFailedClients });
        const client = world.client();
        for (const text of texts) {
          if (text === 'settle') world.ensemble.settle();
          else if (text === 'write') client.create('/a');
          else if (text === 'read') client.exists('/a');
          else client.send(text === 'sync' ? { type: OpCode.sync, path: '/' } : token(text));
        }
        client.drop();
        world.ensemble.settle();
        expect(client.replies.map(({ xid }) => xid)).toEqual(client.replies.map((_, at) => at + 1));
        expect(world.open).toBe(0);
      }),
    );
  });
});

describe('the scheme sasl', () => {
  it.each<[string, SaslServerOptions, string, string]>([
    ['bob', {}, 'bob', 'OK'],
    ['eve', {}, 'bob', 'NO_AUTH'],
    ['super', {}, 'bob', 'OK'],
    ['eve', { superUsers: ['root', 'eve'] }, 'bob', 'OK'],
    ['eve', { superUsers: ['root'] }, 'bob', 'NO_AUTH'],
    ['eve', { anyUser: 'all' }, 'all', 'OK'],
    ['eve', { anyUser: 'all' }, 'bob', 'NO_AUTH'],
  ])('%s with %j, at a znode of %s: %s', (name, sasl, owner, err) => {
    const world = new World(sasl, {}, 3);
    const [stranger, client] = [world.client(), world.client([`as ${name}`])];
    expect(world.err(stranger, stranger.create('/a', { acl: only('sasl', owner) }))).toBe('OK');
    expect([world.err(client, client.getData('/a')), world.err(client, client.setData('/a', 'x'))]).toEqual([err, err]);
    expect(world.err(stranger, stranger.getData('/a'))).toBe('NO_AUTH');
  });

  it('a principal that no rule covers does not get the id that it asks for (CVE-2026-100252)', () => {
    const world = new World({ defaultRealm: 'HERE', superUsers: ['root'] });
    expect(world.ids(world.client(['as eve@ELSEWHERE']))).toBe('sasl:eve@ELSEWHERE');
  });

  it('sasl:super is no superuser for other schemes', () => {
    const world = new World();
    const client = world.client(['as super']);
    client.create('/a', { acl: only('ip', '10.0.0.1') });
    expect(world.err(client, client.setData('/a', 'x'))).toBe('NO_AUTH');
  });

  it('auth in an ACL means the own id alone', () => {
    const world = new World({ anyUser: 'all', superUsers: ['bob'] }, {}, 3);
    const client = world.client(['as bob']);
    client.create('/a');
    client.send({ type: OpCode.setACL, path: '/a', acl: only('auth', ''), version: -1 });
    const xid = client.send({ type: OpCode.getACL, path: '/a' });
    expect(world.ids(client)).toBe('sasl:bob super:');
    expect(client.reply(xid)?.response).toMatchObject({ acl: only('sasl', 'bob') });
  });

  it.each<[SaslServerOptions, readonly Acl[]]>([
    [{}, only('sasl', 'a@b@c')],
    [{}, only('any-sasl', 'bob')],
    [{ inAcls: false }, only('sasl', 'bob')],
    [{ inAcls: false }, only('auth', '')],
  ])('with %j, %j is invalid', (sasl, acl) => {
    const world = new World(sasl);
    const client = world.client(['as bob']);
    expect(world.err(client, client.create('/a', { acl }))).toBe('INVALID_ACL');
  });
});

describe('enforceAuth', () => {
  const certified = { ids: [{ scheme: 'x509', id: 'CN=bob' }] };

  it.each([{ type: OpCode.ping }, { type: OpCode.closeSession }, { type: OpCode.exists, path: '/', watch: true }] as const)(
    'turns away %j without a login',
    (request) => {
      const world = new World({}, { enforceAuth: ['sasl', 'x509'] });
      const client = world.client(['more'], { address: '10.0.0.1' });
      expect([world.err(client, client.send(request)), client.isClosed]).toEqual([REQUIRED, true]);
      expect(world.reasons).toEqual(['the client has not authenticated by sasl or x509, which this server requires']);
    },
  );

  it.each([
    ['sasl', [true, false, false]],
    ['x509', [false, true, false]],
    ['digest', [false, false, true]],
  ] as const)('with %s serves only the clients of that scheme', (scheme, served) => {
    const world = new World({}, { enforceAuth: [scheme] });
    const clients = [world.client(['as bob']), world.client([], certified), world.client()];
    clients[2]?.send({ type: OpCode.auth, authType: 0, scheme: 'digest', auth: bytes('bob:secret') }, -4);
    expect(clients.map((client) => world.err(client, client.exists('/')) === 'OK')).toEqual(served);
  });

  it('with sasl overrides allowFailedClients', () => {
    const client = new World({ allowFailedClients: true }, { enforceAuth: ['sasl'] }).client(['wrong']);
    expect([client.err(1), client.isClosed]).toEqual([REQUIRED, true]);
  });
});

it('superX509 makes a superuser of one certificate', () => {
  const world = new World({}, { superX509: 'CN=root' });
  const ids = ['CN=root', 'CN=bob'].map((id) => world.ids(world.client([], { ids: [{ scheme: 'x509', id }] })));
  expect(ids).toEqual(['super:CN=root x509:CN=root', 'x509:CN=bob']);
});

it.each([
  ['sasl', { users: {} }, 'users is not an option of sasl'],
  ['sasl', null, 'must be an object'],
  ['sasl', { mechanism: 'GSSAPI' }, 'sasl.mechanism must be a SaslMechanism'],
  ['sasl', { superUsers: 'bob' }, 'sasl.superUsers must be an array'],
  ['sasl', { authToLocal: 'RULE' }, 'sasl.authToLocal: "RULE" is neither'],
  ['enforceAuth', [], 'one or more of sasl, x509, digest, ip'],
  ['enforceAuth', ['kerberos'], 'one or more of'],
])('the option %s refuses %j', (name, value, message) => {
  expect(() => checkChosenOption(name, value)).toThrow(message);
});
