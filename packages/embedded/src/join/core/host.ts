/**
 * All that an instance needs from outside. `joinEnsemble` supplies the operating system, and
 * checks/simulated/join-faults a simulated one. No method may call a callback before it returns.
 */

import type { Clock, Random } from '@quorate/ports';
import type { Completion, Config, Server, Sid, Transport } from '@quorate/server';
import type { DiskSpace, TokenPolicy } from '@quorate/server/internal';
import type { ByteChannel, SocketHandler } from '@quorate/zab/internal';
import type { Identity } from './identity.js';

export interface Host {
  /** The name of the computer. It is only shown to people. */
  readonly name?: string;
  readonly clock: Clock;
  readonly random: Random;
  /** `warnAloud` is for a warning that must also reach a service without a logger. */
  readonly log: Readonly<Record<'info' | 'warn' | 'warnAloud' | 'error', (fields: object, message: string) => void>>;
  readonly files: Files;
  /** Opens an authenticated connection. Bytes may be sent at once. */
  connect(address: string, handler: SocketHandler): ByteChannel;
  /** Resolves a name to the addresses of instances, or to the reason for a failure. */
  resolve(name: string, done: (result: readonly string[] | Error) => void): void;
  /** Returns the space of the store's file system, if it is known. It is only shown to people. */
  disk?(): DiskSpace | undefined;
  /** Starts a server on the store. */
  startServer(options: LocalServerOptions, done: (result: LocalServer | Error) => void): void;
}

/** The directory of an instance. Calls never overlap, and the store's server is stopped. */
export interface Files {
  /** Replaces the identity atomically and durably. This alone is called while a server runs. */
  saveIdentity(identity: Identity, done: Completion): void;
  /** Finds the store's last known commit: 0 if it is empty, and undefined if it is unreadable. */
  lastCommit(done: (result: number | undefined | Error) => void): void;
  deleteStore(done: Completion): void;
  /** Moves the store out of the way, if there is one, and keeps it for the operator. */
  setStoreAside(id: string, done: Completion): void;
  /** Makes the store a founder's: it keeps its data and forgets its ensemble. Repeatable. */
  detachStore(done: Completion): void;
  /** Fills the empty store from the directory's backup. */
  restoreStore(done: Completion): void;
  deleteBackup(done: Completion): void;
}

export interface LocalServerOptions {
  readonly sid: Sid;
  /** The configuration that counts until the store records one. */
  readonly config: Config;
  /** True if an empty store may found the ensemble. */
  readonly autocreate: boolean;
  readonly tokens: TokenPolicy;
  readonly transport: Transport;
  /** Called at once with each change of status. */
  onStatus(server: Server): void;
  /** Called if the server ends without `close`. */
  onEnd(error: Error): void;
}

export interface LocalServer {
  readonly server: Server;
  /** Stops the server, and releases its store. */
  close(done: () => void): void;
}

/** The steps that an instance takes in a tick, unless it rests. */
export const STEPS_PER_TICK = 5;

/** The options of `joinEnsemble` that affect decisions, with their defaults filled in. */
export interface Settings {
  readonly name: string;
  readonly dataDir: string;
  readonly listen: string;
  readonly members: string | readonly string[];
  readonly founders: number;
  readonly autocreate: boolean;
  readonly votersMin: number;
  readonly votersMax: number;
  readonly replaceAfterMs: number;
  readonly leaveTimeoutMs: number;
  readonly autopilot: boolean;
  readonly tickTimeMs: number;
  readonly syncLimit: number;
  /** True if every client of the server is a coordinator. */
  readonly servesCoordinators?: boolean | undefined;
}
