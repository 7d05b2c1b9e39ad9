/** The login by SASL, with a scripted mechanism and scripted servers. */
import { type SaslMechanism, type SaslStep, SeededRandom, VirtualClock } from '@quorate/ports';
import { ErrorCode, OpCode } from '@quorate/protocol';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Client, type ClientOptions } from '../src/index.js';
import { LOGIN_ROUNDS_MAX, LOGIN_TOKEN_BYTES_MAX } from '../src/machine/login.js';
import { FakeEnsemble } from './fake-ensemble.js';

const TOKEN = Uint8Array.of(1);
const MORE: SaslStep = { token: TOKEN, isComplete: false };
const DONE: SaslStep = { token: null, isComplete: true };
const outage = (): Error => Object.assign(new Error('no KDC'), { isTemporary: true });

class ScriptedMechanism implements SaslMechanism {
  name = 'SCRIPT';
  refusals = 0;
  readonly hosts: string[] = [];
  /** The number of exchanges that are not closed. */
  open = 0;
  /** The callback of the last step, until it is answered. */
  done: ((result: SaslStep | Error) => void) | undefined;

  begin(host: string) {
    this.hosts.push(host);
    this.open++;
    return {
      step: (_: Uint8Array, done: (result: SaslStep | Error) => void) => void (this.done = done),
      onRefused: () => void this.refusals++,
      close: () => void this.open--,
    };
  }

  answer(result: SaslStep | Error): void {
    const { done } = this;
    this.done = undefined;
    done?.(result);
  }
}

function setUp(options: Partial<ClientOptions> = {}) {
  const clock = new VirtualClock();
  const sasl = new ScriptedMechanism();
  const ensemble = Object.assign(new FakeEnsemble(clock, 3), { sasl });
  const all = { connector: ensemble, clock, random: new SeededRandom(1), sessionTimeoutMs: 3000, ...options };
  const reply = (token: Uint8Array | null, err: number = ErrorCode.OK): void => ensemble.last.reply(0, { type: OpCode.sasl, token }, err);
  const logIn = (): void => {
    sasl.answer(MORE);
    reply(TOKEN);
    sasl.answer(DONE);
  };
  const sent = (): string[] => ensemble.take().flatMap((line) => /send (?:\d+ )?(\w+)/.exec(line)?.[1] ?? []);
  return { clock, sasl, ensemble, options: all, reply, logIn, sent };
}

describe('a client with a login', () => {
  test('logs in before anything else, on every connection', () => {
    const { ensemble, options, logIn, sent } = setUp();
    const client = new Client(options);
    void client.addAuth('digest', 'a:b');
    void client.exists('/a', { watch: () => {} });
    ensemble.handshake();
    expect([client.state, ...sent()]).toEqual(['CONNECTING', 'connect']);
    logIn();
    expect([client.state, ...sent()]).toEqual(['CONNECTED', 'sasl', 'auth', 'exists']);
    ensemble.last.reply(1, undefined, ErrorCode.NO_NODE);
    ensemble.last.cut();
    ensemble.handshake();
    void client.exists('/b');
    logIn();
    expect(sent()).toEqual(['connect', 'sasl', 'auth', 'setWatches', 'exists']);
  });

  test("waits for the server's verdict on its last token, and tells the mechanism the host", () => {
    const { ensemble, sasl, options, reply } = setUp({ chroot: '/app' });
    const client = new Client(options);
    Object.assign(ensemble.last, { host: 'zk1' });
    ensemble.handshake();
    sasl.answer({ token: TOKEN, isComplete: true });
    expect(client.state).toBe('CONNECTING');
    reply(null);
    expect([client.state, sasl.hosts, sasl.open]).toEqual(['CONNECTED', ['zk1'], 0]);
  });

  test.each([
    ['the server has refused it', null, ErrorCode.AUTH_FAILED],
    ['the server has refused it', null, ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH],
    ['the server has no SASL', null, ErrorCode.OK],
    [`${LOGIN_TOKEN_BYTES_MAX} are allowed`, new Uint8Array(LOGIN_TOKEN_BYTES_MAX + 1), ErrorCode.OK],
    [`not ended after ${LOGIN_ROUNDS_MAX} tokens`, TOKEN, ErrorCode.OK],
  ])('ends for good, and says: %s', async (text, token, err) => {
    const { clock, ensemble, sasl, options, reply } = setUp();
    const client = new Client(options);
    const waits = [client.connected(), client.exists('/a')].map((wait) => wait.catch((error) => error));
    ensemble.handshake();
    for (let round = 0; round <= LOGIN_ROUNDS_MAX; round++) {
      sasl.answer(MORE);
      if (ensemble.last.unanswered > 0) reply(token, err);
    }
    clock.advance(60_000);
    expect([client.state, ensemble.connections.length, sasl.open]).toEqual(['AUTH_FAILED', 1, 0]);
    const message = expect.stringContaining(text);
    expect(await Promise.all(waits)).toMatchObject([
      { code: 'AUTH_FAILED', message },
      { code: 'AUTH_FAILED', cause: { message } },
    ]);
  });

  test.each([
    ['no ticket', { message: 'no ticket' }],
    ['no ticket', 'no ticket'],
    ['has given no step', null],
  ])('says "%s" if its mechanism answers %j', async (text, answer) => {
    const { ensemble, sasl, options } = setUp();
    const connected = new Client(options).connected();
    ensemble.handshake();
    sasl.answer(answer as Error);
    await expect(connected).rejects.toThrow(text);
  });

  test('goes on after a temporary failure that is a plain object', () => {
    const { clock, ensemble, sasl, options, logIn } = setUp();
    const client = new Client(options);
    ensemble.handshake();
    sasl.answer({ ...outage(), message: 'no KDC' });
    clock.advance(0);
    ensemble.handshake();
    logIn();
    expect(client.state).toBe('CONNECTED');
  });

  test.each(['begin', 'step'])('ends with the cause if %s throws', async (method) => {
    const { ensemble, sasl, options } = setUp();
    const fail = (): never => {
      throw new Error('no keytab');
    };
    sasl.begin = method === 'begin' ? fail : () => ({ step: fail, onRefused: fail, close: () => undefined });
    const connected = new Client(options).connected();
    ensemble.handshake();
    await expect(connected).rejects.toThrow('no keytab');
  });

  test('ends if its mechanism has never worked', async () => {
    const { ensemble, sasl, options } = setUp();
    const connecting = Client.connect(options);
    ensemble.handshake();
    sasl.answer(new Error('no keytab'));
    await expect(connecting).rejects.toMatchObject({
      code: 'AUTH_FAILED',
      message: 'the login by SCRIPT has failed: no keytab',
      cause: { isCurable: true },
    });
  });

  test('keeps its session if a mechanism that has worked fails for a while', () => {
    const { clock, ensemble, sasl, options, logIn } = setUp();
    const client = new Client(options);
    ensemble.handshake();
    logIn();
    ensemble.last.cut();
    ensemble.handshake();
    sasl.answer(new Error('the ticket has expired'));
    expect([client.state, client.disconnectReason?.message]).toEqual(['CONNECTING', expect.stringContaining('ticket has expired')]);
    clock.advance(20);
    ensemble.handshake();
    logIn();
    expect(client.state).toBe('CONNECTED');
  });

  test.each([
    ['GSSAPI', 1, 'CONNECTING', 1],
    ['GSSAPI', 2, 'AUTH_FAILED', 0],
    ['DIGEST-MD5', 1, 'AUTH_FAILED', 0],
  ])('by %s, whose token %i is refused on a later connection, is %s', (name, round, state, refusals) => {
    const { ensemble, sasl, options, logIn, reply } = setUp();
    sasl.name = name;
    const client = new Client(options);
    ensemble.handshake();
    logIn();
    ensemble.last.cut();
    ensemble.handshake();
    for (let sent = 1; sent <= round; sent++) {
      sasl.answer(MORE);
      reply(TOKEN, sent === round ? ErrorCode.AUTH_FAILED : ErrorCode.OK);
    }
    expect([client.state, sasl.refusals]).toEqual([state, refusals]);
  });

  test('names the login if the session expires for want of it', () => {
    const { clock, ensemble, sasl, options, logIn } = setUp();
    const client = new Client(options);
    ensemble.handshake();
    logIn();
    ensemble.last.cut();
    for (; client.state === 'CONNECTING'; clock.advance(5)) {
      if (ensemble.last.closed) continue;
      ensemble.handshake();
      sasl.answer(outage());
    }
    expect(client.disconnectReason?.message).toBe('the session has expired, because the login by SCRIPT has failed: no KDC');
  });

  test('pauses between its attempts during an outage', () => {
    const { clock, ensemble, sasl, options } = setUp();
    const client = new Client(options);
    for (; clock.now() < 10_000; clock.advance(5)) {
      if (ensemble.last.closed) continue;
      ensemble.handshake();
      sasl.answer(outage());
    }
    expect(client.state).toBe('CONNECTING');
    expect(ensemble.connections.length).toBeGreaterThan(10);
    expect(ensemble.connections.length).toBeLessThan(30);
  });

  test.each([
    ['its credentials', undefined],
    ["the server's answer", MORE],
  ])('tries another server if it waits too long for %s', (awaited, step) => {
    const { clock, ensemble, sasl, options } = setUp();
    const client = new Client(options);
    ensemble.handshake();
    if (step !== undefined) sasl.answer(step);
    clock.advance(1000);
    expect(client.disconnectReason?.message).toContain(`has waited too long for ${awaited}`);
    sasl.answer(DONE);
    expect([client.state, ensemble.connections.length, sasl.open]).toEqual(['CONNECTING', 2, 0]);
  });

  test('names the login if connect gives up during it', async () => {
    const { clock, ensemble, options } = setUp({ connectTimeoutMs: 300 });
    const connecting = Client.connect(options);
    clock.advance(250);
    ensemble.handshake();
    clock.advance(50);
    await expect(connecting).rejects.toThrow('the login by SCRIPT has waited too long');
  });

  test('logs in again when it leaves a read-only server', () => {
    const { clock, ensemble, options, logIn } = setUp({ canBeReadOnly: true });
    const client = new Client(options);
    const states: string[] = [];
    client.onState((state) => states.push(state));
    ensemble.handshake({ readOnly: true });
    logIn();
    while (ensemble.connections.length === 1) clock.advance(10);
    ensemble.handshake();
    logIn();
    expect(states).toEqual(['CONNECTED_READ_ONLY', 'CONNECTING', 'CONNECTED']);
  });

  test('sends no call on a connection without a finished login, whatever happens', async () => {
    const events = ['handshake', 'handshake', 'more', 'more', 'reply', 'done', 'outage', 'cut', 'call', 'time', 'stray'] as const;
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...events), { minLength: 20, maxLength: 60 }), (script) => {
        const { clock, ensemble, sasl, options, reply } = setUp();
        const client = new Client(options);
        const loggedIn = new Set<unknown>();
        const actions = {
          handshake: () => ensemble.last.sent.length === 0 && ensemble.handshake(),
          more: () => sasl.answer(MORE),
          reply: () => ensemble.last.unanswered > 0 && !loggedIn.has(ensemble.last) && reply(TOKEN),
          done: () => sasl.done !== undefined && sasl.open > 0 && loggedIn.add(ensemble.last) && sasl.answer(DONE),
          outage: () => sasl.answer(outage()),
          cut: () => ensemble.last.cut(),
          call: () => client.exists('/').catch(() => {}),
          time: () => clock.advance(700),
          stray: () => ensemble.last.replyTo(999, 0),
        };
        for (const event of script) void actions[event]();
        void client.close({ signal: AbortSignal.abort() }).catch(() => {});
        const others = ensemble.connections.filter((connection) => !loggedIn.has(connection)).flatMap(({ sent }) => sent);
        expect(others.filter((message) => message.kind === 'request' && message.request.type !== OpCode.sasl)).toEqual([]);
        expect(sasl.open).toBe(0);
      }),
    );
  });
});
