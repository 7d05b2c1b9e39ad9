/**
 * Makes a client follow the members of its ensemble
 * (docs/decisions/clients.md#following): updates its rotation, and decides when it moves.
 * A server is named by its index in the connector.
 *
 * The client prefers the connect string until a learned address has accepted its session, and the
 * learned addresses from then on. If all servers of one list have failed, it tries one of the
 * other. A client that makes no call learns the members after its first ping. If it has reconnected
 * by an alias, it cannot tell its member, and stays with a removed one until that stops.
 */
import type { Random } from '@quorate/ports';
import { type EnsembleConfig, membersOf, type Zxid } from '@quorate/protocol/internal';
import type { Call } from '../calls/call.js';
import type { Connector } from '../connection/connection.js';
import { ConfigWatch, type ConfigWatchOptions } from './config-watch.js';
import { chooseTargets } from './rebalance.js';
import type { ServerRotation } from './server-rotation.js';

export interface EnsembleTrackerOptions extends Omit<ConfigWatchOptions, 'onConfig'> {
  readonly connector: Connector;
  readonly random: Random;
  readonly rotation: ServerRotation;
  readonly rebalance: boolean;
  /** Moves the client to the first of these servers that it can reach. */
  readonly move: (targets: readonly number[]) => void;
}

export class EnsembleTracker {
  readonly #options: EnsembleTrackerOptions;
  /** Undefined if the connector reports the configurations itself. */
  readonly #watch: ConfigWatch | undefined;
  #unsubscribe: (() => void) | undefined;
  #config: EnsembleConfig | undefined;
  /** The members that the connector can address. */
  #members: readonly number[] = [];
  /** The value of `#members` when the client last decided whether to move. */
  #decided: readonly number[] | undefined;
  /** True once a member's address has led to this ensemble. Behind NAT that may never happen. */
  #isConfirmed: boolean;
  #connected: { readonly server: number; readonly sid: number | undefined } | undefined;

  constructor(options: EnsembleTrackerOptions) {
    this.#options = options;
    this.#isConfirmed = options.connector.subscribeToConfig !== undefined;
    this.#watch = this.#isConfirmed ? undefined : new ConfigWatch({ ...options, onConfig: (config) => this.#onConfig(config) });
  }

  /** The tracker's own unanswered call, if any. */
  get pending(): Call | undefined {
    return this.#watch?.pending;
  }

  start(): void {
    this.#unsubscribe = this.#options.connector.subscribeToConfig?.((config) => this.#onConfig(config));
  }

  end(): void {
    this.#unsubscribe?.();
  }

  /** Returns true if the address of a server may lead to another ensemble. */
  doubts(server: number): boolean {
    return !this.#isConfirmed && !this.#options.rotation.seeds.includes(server);
  }

  /** @param created the id of the session, if this server has created it. */
  onConnected(server: number, created: bigint | undefined): void {
    // The first byte of a session id is the sid of its creator.
    this.#connected = { server, sid: created === undefined ? undefined : Number(BigInt.asUintN(8, created >> 56n)) };
    this.#watch?.start();
    if (!this.#isConfirmed) this.#updateRotation();
    this.#decide();
  }

  onDisconnected(): void {
    this.#connected = undefined;
    this.#watch?.stop();
  }

  onReply(zxid: Zxid): void {
    this.#watch?.onReply(zxid);
  }

  #onConfig(config: EnsembleConfig): void {
    const known = this.#config?.version ?? 0;
    // A read is never outdated. It shows a lower version if the servers have gone back.
    if (config.version === known || (config.version < known && this.#watch === undefined)) return;
    this.#config = config;
    this.#members = [...new Set(membersOf(config).flatMap((sid) => this.#options.connector.indexOfMember?.(sid, config) ?? []))];
    this.#updateRotation();
    this.#decide();
  }

  #updateRotation(): void {
    if (this.#members.length === 0) return;
    const { rotation } = this.#options;
    const current = this.#connected?.server;
    this.#isConfirmed ||= current !== undefined && this.#members.includes(current);
    const [preferred, fallback] = this.#isConfirmed ? [this.#members, rotation.seeds] : [rotation.seeds, this.#members];
    // A connector that reports the members itself reaches all of them.
    rotation.update({ preferred, fallback: this.#watch === undefined ? [] : fallback, current });
  }

  /** Decides once per configuration, so a move that fails is not repeated. */
  #decide(): void {
    const after = this.#members;
    if (this.#connected === undefined || after.length === 0 || after === this.#decided) return;
    const { rotation, random, rebalance, move } = this.#options;
    const before = this.#decided ?? after.filter((server) => rotation.seeds.includes(server));
    this.#decided = after;
    const { server, sid } = this.#connected;
    const current = after.includes(server) || before.includes(server) ? server : this.#identify(server, sid);
    const isRemoved = current !== undefined && !after.includes(current);
    move(isRemoved || rebalance ? chooseTargets({ current: current ?? server, before, after }, random) : []);
  }

  /**
   * Identifies a server whose address no configuration lists, such as an alias. Returns its index
   * as a member, `server` if it is not a member, or undefined if that is unknown.
   */
  #identify(server: number, sid: number | undefined): number | undefined {
    const config = this.#config as EnsembleConfig;
    if (sid === undefined) return undefined;
    return membersOf(config).includes(sid) ? this.#options.connector.indexOfMember?.(sid, config) : server;
  }
}
