/** Connects the core of an instance to the operating system. It decides nothing. */

import { hostname } from 'node:os';
import { dirname } from 'node:path';
import { unlessAborted } from '@quorate/client/internal';
import { realClock, realRandom, TickClock, type Timer } from '@quorate/ports/internal';
import { hostPort, type MemberAddress, membersOf } from '@quorate/protocol/internal';
import type { Completion, DiskSpace, Server, Surroundings } from '@quorate/server/internal';
import type { RunningServer } from '@quorate/system/internal';
import {
  awaitRelease,
  DISK_WAIT_MS,
  isAddress,
  loggerOf,
  MemberPort,
  parseAddress,
  reasonOf,
  startWatchedServer,
  Volume,
} from '@quorate/system/internal';
import type { ByteChannel, SocketHandler } from '@quorate/zab/internal';
import type { Files, Host, LocalServer, LocalServerOptions } from './core/host.js';
import type { InstanceFiles } from './instance-files.js';
import type { JoinSettings } from './join-options.js';

const SESSION_TIMEOUT_TICKS_MAX = 120;

/** An observer has the data too, and damage may hide the txns that added other voters. */
const ONLY_VOTER =
  'As far as it knows, this instance was the only voter. Start all other instances. ' +
  'If they do not serve, run quorate recover, which may lose writes. Once they serve, move this dataDir away, and start again. ' +
  'Only if no other instance has data, go on from a backup by quorate restore, which loses all later writes. ' +
  'To make one of the writes before a damage, see "Choose a store or a backup" in docs/operating/recovery.md';

interface HostParts {
  readonly files: InstanceFiles;
  readonly log: Host['log'];
  /** Returns the handler of an authenticated connection. */
  accept(channel: ByteChannel): SocketHandler;
  /** Returns what the instance knows of the members, for the reports of its server. */
  surroundings(): Surroundings;
}

export class NodeHost implements Host {
  readonly name = hostname();
  readonly clock = new TickClock(realClock);
  readonly random = realRandom;
  readonly log: Host['log'];
  readonly files: Files;
  /** The server that was started last. */
  running: RunningServer | undefined;
  readonly #settings: JoinSettings;
  readonly #directory: InstanceFiles;
  readonly #volume: Volume;
  readonly #givenUp = new AbortController();
  #giveUpTimer: Timer | undefined;
  /** The last work on the files. */
  #work: Promise<unknown> | undefined;
  readonly #port: MemberPort;
  readonly #surroundings: HostParts['surroundings'];

  constructor(settings: JoinSettings, { files: directory, log, accept, surroundings }: HostParts) {
    this.#surroundings = surroundings;
    this.log = log;
    this.#settings = settings;
    this.#directory = directory;
    this.#volume = new Volume(settings.dataDir);
    this.#port = new MemberPort(settings, accept);
    const report = (work: Promise<void>, done: Completion): void => void this.#unlessGivenUp(work).then(() => done(), done);
    this.files = {
      saveIdentity: (identity, done) => report(directory.saveIdentity(identity), done),
      lastCommit: (done) => void this.#unlessGivenUp(directory.lastCommit()).then(done, done),
      deleteStore: (done) => report(directory.deleteStore(), done),
      setStoreAside: (id, done) => report(directory.setStoreAside(id), done),
      detachStore: (done) => report(directory.detachStore(), done),
      restoreStore: (done) => report(directory.restoreStore(), done),
      deleteBackup: (done) => report(directory.deleteBackup(), done),
    };
  }

  /** @throws ListenError if the port cannot be bound. */
  open(): Promise<void> {
    return this.#port.open();
  }

  /** Makes work on the files fail once a close is overdue, because the core waits for that work. */
  limitClose(): void {
    const { dataDir, leaveTimeoutMs } = this.#settings;
    const giveUp = (): void => this.#givenUp.abort(new Error(`the disk of ${dataDir} does not answer: check it`));
    if (!this.#givenUp.signal.aborted) this.#giveUpTimer = realClock.setTimer(leaveTimeoutMs + DISK_WAIT_MS, giveUp);
  }

  async close(): Promise<void> {
    this.#giveUpTimer?.cancel();
    this.#givenUp.abort();
    await this.#port.close();
    // The lock outlasts work that was given up.
    const released = Promise.allSettled([this.#work]).then(() => this.#directory.close());
    await awaitRelease(released, { dataDir: this.#settings.dataDir, log: this.log });
  }

  connect(address: string, handler: SocketHandler): ByteChannel {
    return this.#port.connect(address, handler);
  }

  resolve(name: string, done: (result: readonly string[] | Error) => void): void {
    this.#addressesOf(name).then(done, (error) => done(new Error(reasonOf(error))));
  }

  disk(): DiskSpace | undefined {
    return this.#volume.space();
  }

  startServer(options: LocalServerOptions, done: (result: LocalServer | Error) => void): void {
    this.#startServer(options).then(done, done);
  }

  #unlessGivenUp<T>(work: Promise<T>): Promise<T> {
    this.#work = work;
    return unlessAborted(work, { signal: this.#givenUp.signal });
  }

  async #addressesOf(name: string): Promise<string[]> {
    const { listen, resolve } = this.#settings;
    const found = await (resolve?.(name) ?? this.#port.lookUp(name));
    return found.map((entry: string) => (isAddress(entry) ? entry : hostPort(entry, parseAddress(listen).port)));
  }

  async #startServer({ sid, config, autocreate, tokens, transport, onStatus, onEnd }: LocalServerOptions): Promise<LocalServer> {
    const { server: chosen = {}, tickTimeMs, libraries, memoryBytes } = this.#settings;
    await this.#unlessGivenUp(this.#directory.check());
    const servers = membersOf(config).map((member) => ({
      ...(config.addresses?.get(member) as MemberAddress),
      sid: member,
      observer: !config.voters.includes(member),
    }));
    let server!: Server;
    const watch = (watched: Server): void => {
      server = watched;
      onStatus(watched);
    };
    const running = await startWatchedServer(
      {
        ...chosen,
        sid,
        servers,
        autocreate,
        tickTimeMs,
        logger: loggerOf(this.#settings),
        dataDir: this.#directory.storeDir,
        reconfigEnabled: true,
        client: chosen.client ?? false,
        maxSessionTimeoutMs: chosen.maxSessionTimeoutMs ?? SESSION_TIMEOUT_TICKS_MAX * tickTimeMs,
        transport: () => transport,
      },
      {
        watch,
        memoryBytes,
        tokens,
        surroundings: this.#surroundings,
        adviceIfLost: ONLY_VOTER,
        lostWritesDir: dirname(this.#directory.storeDir),
      },
      libraries,
    );
    this.running = running;
    void running.ended.then((error) => onEnd(error ?? new Error('the server was closed directly: use member.close()')));
    return { server, close: (done) => void running.close().then(done) };
  }
}
