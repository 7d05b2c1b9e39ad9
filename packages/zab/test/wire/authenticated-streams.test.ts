/** SASL between servers, in virtual time: who is admitted, what is logged, and the limits. */
import { SeededRandom } from '@quorate/ports';
import { encodeUtf8, JuteWriter, makeZxid } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MemoryPeerStreams } from '../../../../checks/harness/memory-peer-streams.ts';
import { runs } from '../../../../checks/harness/runs.ts';
import type { Notification } from '../../src/messages.ts';
import type { Transport } from '../../src/transport.ts';
import { MemoryByteNetwork } from '../../src/wire/memory-byte-network.ts';
import { AuthenticatedStreams } from '../../src/wire/zookeeper/authenticated-streams.ts';
import { LOGIN_MS_MAX } from '../../src/wire/zookeeper/login-conversation.ts';
import { encodeLoginPacket, LoginStatus, TOKEN_BYTES_MAX } from '../../src/wire/zookeeper/login-packet.ts';
import { writeElectionHello } from '../../src/wire/zookeeper/zookeeper-election.ts';
import { zookeeperWire } from '../../src/wire/zookeeper/zookeeper-transport.ts';
import { acceptAs, loginWith, Mechanisms, type Script } from './login-world.ts';

/** The stages of a rolling switch-on. */
const [OFF, ACCEPTS, LOGS_IN, REQUIRES] = [0, 1, 2, 3];
const HOSTS = new Map([1, 2].map((sid) => [sid, `Zk${sid}`]));
const VOTE: Notification = { state: 'LOOKING', electionEpoch: 1, vote: { leader: 1, zxid: makeZxid(0, 0), peerEpoch: 0 } };

interface Side {
  readonly stage?: number;
  readonly login?: Script;
  readonly accept?: Script;
  readonly name?: string;
}

class World {
  readonly mechanisms = new Mechanisms();
  readonly clock = this.mechanisms.clock;
  readonly network = new MemoryByteNetwork({ clock: this.clock });
  readonly transports = new Map<number, Transport>();
  /** The inputs of Zab, and the logs. Each line begins with the sid of its server. */
  readonly heard = new Set<string>();
  readonly logged = new Set<string>();

  start(sid: number, { stage = REQUIRES, login = loginWith('secret'), accept = acceptAs('zk'), name }: Side = {}): this {
    const { clock, mechanisms } = this;
    const plain = new MemoryPeerStreams(this.network, sid);
    const streams = new AuthenticatedStreams(plain, {
      acceptor: mechanisms.of(accept, name),
      initiator: stage >= LOGS_IN ? mechanisms.of(login, name) : undefined,
      isRequired: stage === REQUIRES,
      hosts: HOSTS,
      clock,
      onFailure: ({ role, reason }) => this.logged.add(`${sid} ${role}: ${reason}`),
    });
    const transport = zookeeperWire(stage === OFF ? plain : streams, {
      ...{ sid, peers: HOSTS.keys(), electionAddress: `zk${sid}:3888`, clock, random: new SeededRandom(sid) },
      onViolation: ({ message }) => this.logged.add(`${sid} violation: ${message}`),
    });
    transport.start({
      onNotification: () => this.heard.add(`${sid} vote`),
      onChannel: (_from, channel) => ({
        onMessage: ({ type }) => {
          this.heard.add(`${sid} ${type}`);
          channel.send({ type: 'LEADERINFO', epoch: 1, ensembleId: 'e' });
        },
        onClose() {},
      }),
    });
    this.transports.set(sid, transport);
    return this;
  }

  /** Lets a server vote and ask to follow. Returns what either server's Zab has heard. */
  speak(from: number, ms = 3_000): string[] {
    const transport = this.transports.get(from) as Transport;
    transport.notify(3 - from, VOTE);
    transport
      .open(3 - from, { onMessage: ({ type }) => this.heard.add(`${from} ${type}`), onClose: () => this.heard.add(`${from} closed`) })
      .send({ type: 'FOLLOWERINFO', acceptedEpoch: 0, ensembleId: 'e' });
    this.clock.advance(ms);
    return [...this.heard].sort();
  }

  /** Connects to server 1 without the code under test, and sends one chunk after another. */
  sendRaw(purpose: 'ELECTION' | 'LEARNER', chunks: readonly Uint8Array[]) {
    const seen = { bytes: [] as number[], isClosed: false };
    const stream = new MemoryPeerStreams(this.network, 2).open(1, purpose, {
      onBytes: (bytes) => seen.bytes.push(...bytes),
      onClose: () => Object.assign(seen, { isClosed: true }),
    });
    for (const chunk of chunks) {
      stream.send(chunk);
      this.clock.advance(5);
    }
    return seen;
  }

  get log(): string {
    return [...this.logged].join('\n');
  }
}

const everything = (from: number): string[] => [`${3 - from} vote`, `${3 - from} FOLLOWERINFO`, `${from} LEADERINFO`].sort();
const tokenOf = (text: string): Uint8Array => encodeLoginPacket({ status: LoginStatus.IN_PROGRESS, token: encodeUtf8(text) });

describe.each([1, 2])('server %i speaks', (from) => {
  const pair = (own: Side, other: Side): World => new World().start(from, own).start(3 - from, other);
  const stages = [OFF, ACCEPTS, LOGS_IN, REQUIRES];
  const neighbours = stages.flatMap((own) => stages.filter((other) => Math.abs(own - other) <= 1).map((other) => [own, other] as const));

  it.each(neighbours)('at stage %i, and is heard at stage %i', (own, other) => {
    const world = pair({ stage: own }, { stage: other });
    expect(world.speak(from)).toEqual(everything(from));
    expect([world.log, world.mechanisms.openExchanges]).toEqual(['', 0]);
  });

  it('in chunks of any size, and with steps of any duration', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 40 }), fc.nat(100), fc.constantFrom(...neighbours), (size, stepMs, [own, other]) => {
        const world = pair({ stage: own }, { stage: other });
        world.mechanisms.stepMs = stepMs;
        world.network.alter = (chunk) =>
          Array.from({ length: Math.ceil(chunk.length / size) }, (_, i) => chunk.slice(i * size, (i + 1) * size));
        expect([world.speak(from), world.log]).toEqual([everything(from), '']);
      }),
      { numRuns: runs(60) },
    );
  });

  it('by a mechanism whose last token is that of the dialler', () => {
    const login: Script = (_, step) => ({ token: 'ticket', isComplete: step === 2 });
    const accept: Script = (_, step) => ({ token: step === 2 ? null : 'more', isComplete: step === 2, authenticationId: 'zk/zk2@R' });
    const world = pair({ login, accept, name: 'GSSAPI' }, { login, accept, name: 'GSSAPI' });
    expect(world.speak(from)).toEqual(everything(from));
    expect(world.mechanisms.hostsAsked).toContain(`Zk${3 - from}`);
  });

  const more: Script = () => ({ token: 'more', isComplete: false });
  const kerberos = (principal: string): Side => ({ name: 'GSSAPI', accept: acceptAs(principal) });

  it.each<[string, Side, Side, string, string]>([
    ['a wrong password', { login: loginWith('guess') }, {}, 'usually for a wrong password', 'wrong password'],
    ['no SASL', { stage: OFF }, {}, 'the peer insists on SASL', 'it does not log in'],
    ['no login', { stage: ACCEPTS }, {}, 'learnerRequireSasl=true', 'it does not log in'],
    ['a peer without SASL', {}, { stage: OFF }, 'quorum.auth.enableSasl=true', 'the peer insists on SASL'],
    ['a name of another', {}, { accept: acceptAs('zk', 'root') }, 'under another name', 'under another name'],
    ['the principal of a user (CVE-2023-44981)', {}, kerberos('ann@R'), 'service/host@REALM', 'service/host@REALM'],
    ['the principal of another host', {}, kerberos('zk/zk9@R'), 'in no server.N line', 'in no server.N line'],
    ['a Kelvin sign for the k of a host', {}, kerberos(`zk/z\u212a${from}@R`), 'in no server.N line', 'in no server.N line'],
    ['endless rounds', { login: more }, { accept: more }, 'after 6 rounds', 'closed the connection during the login'],
    ['a mechanism that hangs', {}, { accept: () => 'SILENT' }, 'Its log has the cause', 'may wait for a KDC'],
    ['no ticket', { login: () => new Error('the KDC is away') }, {}, 'the KDC is away', 'it cannot begin'],
  ])('with %s, is not heard, and both sides say why', (_, own, other, ownReason, otherReason) => {
    const world = pair(own, other);
    expect(world.speak(from, 3 * LOGIN_MS_MAX)).toEqual([`${from} closed`]);
    expect(world.log).toMatch(new RegExp(`^${from} .*${ownReason}`, 'm'));
    expect(world.log).toMatch(new RegExp(`^${3 - from} .*${otherReason}`, 'm'));
    expect([world.mechanisms.openExchanges, world.clock.nextDue()]).toEqual([0, undefined]);
  });

  it.each<[string, Script]>([
    ['at once', () => ({ token: 'challenge', isComplete: true })],
    ['with a wrong proof', (_, step) => ({ token: 'guess', isComplete: step === 1 })],
  ])('nothing to a peer that reports success %s', (_, accept) => {
    const world = pair({}, { accept, stage: ACCEPTS });
    expect(world.speak(from)).toEqual([`${from} closed`]);
    expect(world.log).toMatch(/before it has proved its identity|the proof is wrong/);
  });

  it('and stops at any moment without leaving anything behind', () => {
    for (let ms = 0; ms < 12; ms++) {
      const world = pair({}, {});
      world.speak(from, ms);
      for (const transport of world.transports.values()) transport.stop();
      world.clock.advance(1);
      expect([world.mechanisms.openExchanges, world.log]).toEqual([0, '']);
      world.clock.advance(2 * LOGIN_MS_MAX);
      expect(world.log).toBe('');
    }
  });
});

it.each([100, 300, 600, 1_500])('two servers settle on one election stream if a step takes %i ms', (stepMs) => {
  const world = new World().start(1).start(2);
  world.mechanisms.stepMs = stepMs;
  const vote = (seconds: number): number => {
    for (let round = 0; round < 5 * seconds; round++) {
      for (const [sid, transport] of world.transports) transport.notify(3 - sid, VOTE);
      world.clock.advance(200);
    }
    return world.network.ends.length;
  };
  const streams = vote(20);
  world.heard.clear();
  expect([vote(20), [...world.heard].sort(), world.log]).toEqual([streams, ['1 vote', '2 vote'], '']);
});

it('a principal is admitted while its host is in the configuration', () => {
  const isAdmitted = (...hosts: readonly string[]): boolean => {
    const world = new World().start(1, { name: 'GSSAPI', accept: acceptAs('zk/zk9@R') }).start(2);
    for (const host of hosts) {
      const addresses = new Map([[2, { host, quorumPort: 1, electionPort: 2 }]]);
      world.transports.get(1)?.setConfigs?.([{ version: 1, voters: [1, 2], addresses }]);
    }
    return world.speak(2).includes('1 FOLLOWERINFO');
  };
  expect([isAdmitted(), isAdmitted('zk9'), isAdmitted('zk9', 'zk8')]).toEqual([false, true, false]);
});

it('a server that dials back without a vote sends eight bytes, for which an Apache server waits', () => {
  const world = new World().start(2, { stage: ACCEPTS });
  const [plain, writer, received] = [new MemoryPeerStreams(world.network, 1), new JuteWriter(), [] as number[]];
  plain.start(() => ({ onBytes: (bytes) => received.push(bytes.length), onClose() {} }));
  writeElectionHello(writer, 1, 'zk1:3888');
  const request = plain.open(2, 'ELECTION', { onBytes() {}, onClose() {} });
  request.send(writer.finish());
  request.close();
  world.clock.advance(1_000);
  expect(received).toEqual([28, 8]);
});

describe('a server that requires a login', () => {
  it('speaks ZooKeeper’s bytes', () => {
    const { bytes } = new World().start(1, { accept: () => ({ token: null, isComplete: true }) }).sendRaw('LEARNER', [tokenOf('')]);
    expect(bytes).toEqual([0x5f, 0x24, 0x35, 0x01, 0x35, 0x01, 0xed, 0xcc, 0, 0, 0, 1, 255, 255, 255, 255]);
  });

  it.each<[string, readonly Uint8Array[], Script]>([
    ['its token has 65537 bytes', [tokenOf('x'.repeat(TOKEN_BYTES_MAX + 1)).subarray(0, 16)], acceptAs('zk')],
    ['without waiting for an answer', [tokenOf(''), new Uint8Array(1024 * 1024 + 1)], () => 'SILENT'],
    ['after 6 rounds', Array.from({ length: 7 }, () => tokenOf('')), () => ({ token: '', isComplete: false })],
  ])('refuses at once: %s', (reason, chunks, accept) => {
    const world = new World().start(1, { accept });
    expect([world.sendRaw('LEARNER', chunks).isClosed, world.log]).toEqual([true, expect.stringContaining(reason)]);
  });

  it('closes a silent stream after the time limit, without a line in the log', () => {
    const world = new World().start(1);
    const seen = world.sendRaw('ELECTION', []);
    world.clock.advance(LOGIN_MS_MAX - 1);
    expect(seen.isClosed).toBe(false);
    world.clock.advance(2);
    expect([seen.isClosed, world.log]).toEqual([true, '']);
  });

  it('lets nothing reach Zab, whatever is sent without the password', async () => {
    const recording = new World().start(1).start(2);
    recording.speak(2);
    const isSecret = (chunk: Uint8Array): boolean => String.fromCharCode(...chunk).includes('secret');
    const genuine = recording.network.sent.map(({ chunk }) => chunk).filter((chunk) => chunk.length > 1 && !isSecret(chunk));
    const chunks = fc.array(fc.oneof({ weight: 5, arbitrary: fc.constantFrom(...genuine, tokenOf('guess')) }, fc.uint8Array()));
    await fc.assert(
      fc.property(fc.constantFrom('ELECTION', 'LEARNER'), chunks, (purpose, sent) => {
        const world = new World().start(1);
        const seen = world.sendRaw(purpose, sent);
        world.clock.advance(LOGIN_MS_MAX + 1);
        expect([world.heard.size, seen.isClosed, world.mechanisms.openExchanges]).toEqual([0, true, 0]);
        expect(world.log).not.toContain('violation');
      }),
      { numRuns: runs(300) },
    );
  });
});
