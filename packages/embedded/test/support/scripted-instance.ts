/**
 * One real instance of `joinEnsemble` in virtual time. The test plays its server, its disk and its
 * peers, and so can hold each of them at a moment that a simulation seldom meets.
 */
import { SeededRandom, VirtualClock } from '@quorate/ports';
import { decodeUtf8, ErrorCode, encodeUtf8, formatConfig, frame } from '@quorate/protocol/internal';
import type { Completion, Config, Server } from '@quorate/server';
import type { ByteChannel, SocketHandler } from '@quorate/zab/internal';
import { vi } from 'vitest';
import type { Greeting, ProcessState, Settled } from '../../src/join/core/greeting.js';
import type { Files, Host, LocalServerOptions, Settings } from '../../src/join/core/host.js';
import type { Identity } from '../../src/join/core/identity.js';
import { Instance } from '../../src/join/core/instance.js';
import type { Term } from '../../src/join/core/timeline.js';

export const TICK_MS = 500;
export const STEP_MS = 100;
export const ENSEMBLE = 'e'.repeat(16);
export const FOREIGN = 'f'.repeat(16);

export const id = (number: number): string => String(number).repeat(16);
export const address = (number: number): string => `p${number}:1`;
export const zxid = (epoch: number, counter: number): number => epoch * 2 ** 32 + counter;
export const term = (epoch: number, base: number): Term => ({ epoch, base, wallMs: epoch, nonce: 0, isWarm: false });
export const FIRST_TERM = term(1, 0);

/** Returns a configuration in which instance N has the sid N. */
export function configOf(voters: number[], observers: number[] = [], version = zxid(1, 1)): Config {
  const addresses = new Map([...voters, ...observers].map((sid) => [sid, { host: `${id(sid)}.invalid`, quorumPort: 1, electionPort: 2 }]));
  return { version, voters, observers, addresses };
}

export function verdict(staying: number[], leaving: number[] = [], stalled: number[] = []): Settled {
  return { staying: staying.map(id), leaving: leaving.map(id), stalled: stalled.map(id) };
}

function identityOf(sid: number): Identity {
  return { name: 'shop', id: id(sid), ensemble: ENSEMBLE, isFounded: true, admission: { sid, version: 0 }, terms: [FIRST_TERM] };
}

/** The changes that turn a member into an instance with an empty directory. */
export const NEWCOMER = { ensemble: undefined, isFounded: undefined, admission: undefined, terms: undefined, config: undefined };

export const SERVING = { epoch: 1, leads: false, votes: true, lastZxid: zxid(1, 5) };
export const LOOKING = { ...SERVING, epoch: undefined };

/** Returns the greeting of a member that serves in epoch 1, with some changes. */
export function peer(number: number, changes: Partial<Greeting> = {}, state: Partial<ProcessState> = {}): Greeting {
  const process = { startedMs: 1, sequence: 1, committed: 0, readsSpans: true, server: SERVING, ...state };
  return { ...identityOf(number), address: address(number), phase: 'RUNNING', contacts: [], process, ...changes };
}

/** The instance's end of a connection. */
export class Socket implements ByteChannel {
  readonly sent: Uint8Array[] = [];
  handler!: SocketHandler;
  isClosed = false;

  get greeting(): Greeting {
    return JSON.parse(decodeUtf8((this.sent[0] as Uint8Array).subarray(4)));
  }

  send(bytes: Uint8Array): void {
    this.sent.push(bytes);
  }

  awaitRoom(ready: () => void): void {
    ready();
  }

  close(): void {
    this.isClosed = true;
  }

  /** Delivers the first message of the other end. Without one, the connection is refused. */
  answer(message: object | undefined): void {
    if (this.isClosed) return;
    if (message === undefined) this.handler.onClose('refused');
    else this.handler.onBytes(frame(encodeUtf8(JSON.stringify(message))));
  }
}

export interface Script {
  readonly identity?: Partial<Identity>;
  readonly settings?: Partial<Settings>;
  readonly config?: Config;
  readonly leads?: boolean;
}

/** Instance 1. By default it follows instance 2, and all members are sound. */
export class ScriptedInstance {
  readonly clock = new VirtualClock();
  readonly instance: Instance;
  readonly server: ReturnType<typeof serverOf>;
  /** The reply at each address. Any other address refuses. */
  readonly peers = new Map<string, Greeting | 'silent'>();
  readonly calls: { readonly to: string; readonly socket: Socket }[] = [];
  /** The names of the calls on the files and of those that start or stop a server, in order. */
  readonly work: string[] = [];
  readonly log: string[] = [];
  readonly onEnd = vi.fn<(error: Error | undefined) => void>();
  readonly resolve = vi.fn<Host['resolve']>();
  /** The durable identity. */
  identity: Identity;
  /** The options of the last server. */
  started: LocalServerOptions | undefined;
  /** The reason why the instance is not ready. */
  reason: string | undefined;
  lastCommit: number | undefined = 0;
  disk: 'sound' | 'hung' | Error = 'sound';

  constructor({ identity, settings, config = configOf([1, 2, 3]), leads = false }: Script = {}) {
    const sids = [...config.voters, ...(config.observers ?? [])];
    this.identity = { ...identityOf(1), config: formatConfig(config), ...identity };
    this.server = serverOf(config, sids, leads);
    for (const sid of sids.filter((each) => each !== 1)) this.put(peer(sid, sid === 2 && !leads ? { settled: verdict(sids) } : {}));
    this.instance = new Instance(this.identity, {
      host: this.#host(),
      settings: { ...SETTINGS, members: sids.map(address), ...settings },
      handler: { onStep: (reason) => (this.reason = reason), onRequest: (_, call) => call.close(), onEnd: this.onEnd },
    });
  }

  /** Starts the instance, and gives it the time to get ready. */
  start(ms = 3 * TICK_MS): this {
    this.instance.start();
    return this.pass(ms);
  }

  pass(ms: number): this {
    this.clock.advance(ms);
    return this;
  }

  /** Sets the replies of peers, which the instance learns only by asking. */
  put(...greetings: Greeting[]): this {
    for (const greeting of greetings) this.peers.set(greeting.address, greeting);
    return this;
  }

  /** Sets the replies of peers, and lets them call. */
  tell(...greetings: Greeting[]): this {
    for (const greeting of greetings) this.put(greeting).callFrom(greeting);
    return this;
  }

  silence(...numbers: number[]): this {
    for (const number of numbers) this.peers.set(address(number), 'silent');
    return this;
  }

  /** Ends peers in a way that the server notices. */
  kill(...numbers: number[]): this {
    for (const number of numbers) this.peers.delete(address(number));
    this.server.readyServers = this.server.readyServers.filter((sid) => !numbers.includes(sid));
    return this;
  }

  callFrom(greeting: Greeting): Socket {
    const socket = new Socket();
    socket.handler = this.instance.accept(socket);
    socket.answer(greeting);
    return socket;
  }

  callsTo(number: number): Socket[] {
    return this.calls.filter(({ to }) => to === address(number)).map(({ socket }) => socket);
  }

  /** The greeting that a stranger gets. */
  get greeting(): Greeting {
    return this.callFrom(peer(9, { name: 'stranger' })).greeting;
  }

  setStatus(changes: Partial<Server['status']>): this {
    Object.assign(this.server.status, changes);
    this.started?.onStatus(this.server as unknown as Server);
    return this;
  }

  loseLeader(): this {
    return this.setStatus({ state: 'LOOKING', serving: false, leader: undefined });
  }

  #host(): Host {
    const { clock } = this;
    const note = (_: object, message: string): void => void this.log.push(message);
    return {
      clock,
      random: new SeededRandom(1),
      log: { info: note, warn: note, warnAloud: (_, message) => note(_, `aloud: ${message}`), error: note },
      files: this.#files(),
      resolve: this.resolve,
      connect: (to, handler) => {
        const socket = Object.assign(new Socket(), { handler });
        const reply = this.peers.get(to);
        this.calls.push({ to, socket });
        if (reply !== 'silent') clock.setTimer(1, () => socket.answer(reply));
        return socket;
      },
      startServer: (options, done) => {
        this.started = options;
        options.transport.start({ onNotification() {}, onOpen() {}, onMessage() {}, onClose() {} } as never);
        const close = (closed: () => void): void => this.#perform('stopServer', () => closed());
        this.#perform('startServer', (error) => done(error ?? { server: this.server as unknown as Server, close }));
      },
    };
  }

  #files(): Files {
    return {
      saveIdentity: (identity, done) =>
        this.#perform('saveIdentity', (error) => {
          if (error === undefined) this.identity = identity;
          done(error);
        }),
      lastCommit: (done) => done(this.lastCommit),
      deleteStore: (done) => this.#perform('deleteStore', done),
      setStoreAside: (_, done) => this.#perform('setStoreAside', done),
      detachStore: (done) => this.#perform('detachStore', done),
      restoreStore: (done) => this.#perform('restoreStore', done),
      deleteBackup: (done) => this.#perform('deleteBackup', done),
    };
  }

  #perform(name: string, done: Completion): void {
    this.work.push(name);
    const finish = (): void => {
      if (this.disk === 'hung') this.clock.setTimer(STEP_MS, finish);
      else done(this.disk === 'sound' ? undefined : this.disk);
    };
    this.clock.setTimer(1, finish);
  }
}

const SETTINGS: Omit<Settings, 'members'> = {
  name: 'shop',
  dataDir: 'data',
  listen: address(1),
  founders: 3,
  autocreate: true,
  votersMin: 1,
  votersMax: 5,
  replaceAfterMs: 60_000,
  leaveTimeoutMs: 20_000,
  autopilot: true,
  tickTimeMs: TICK_MS,
  syncLimit: 2,
  servesCoordinators: true,
};

function serverOf(config: Config, readyServers: number[], leads: boolean) {
  return {
    sid: 1,
    config,
    status: { state: leads ? 'LEADING' : 'FOLLOWING', serving: true, epoch: 1, leader: leads ? 1 : 2, votes: true },
    lastZxid: zxid(1, 5),
    lastLoggedZxid: zxid(1, 5),
    readyServers,
    slowDisks: [] as number[],
    diskTrouble: undefined as Partial<Server['diskTrouble']>,
    reconfigure: vi.fn((_: Config): number => ErrorCode.OK),
    handOver: vi.fn((_: number) => true),
    shedConnections: vi.fn(),
    stop: vi.fn(),
  };
}
