/** Runs the real `Server` on simulated ports and connects it to the simulated clients. */
import { decodeTxn, decodeUtf8, JuteReader, OpCode, parseConfig, type Zxid } from '@quorate/protocol/internal';
import { Server } from '@quorate/server';
import type { Config, Input, Sid, Status } from '@quorate/zab';
import type { Sometimes } from '../check/sometimes.js';
import { between, chance, millis } from '../world/random-streams.js';
import type { Machine, MachineContext } from '../world/sim-ensemble.js';
import type { ClientWire, Door, ServerEnd } from './client-wire.js';

/**
 * The gap between two firings of the leader's half-tick timer that proves a pause of more than two
 * ticks. The leader must notice such a pause.
 */
const TICKS_OF_A_STALL = 3;

/** Byte offsets in the header of a txn. */
const CXID_AT = 8;
const TYPE_AT = 28;

/** Returns the configuration that a server's txn sets, if any. */
export function configInServerTxn(payload: Uint8Array): Config | undefined {
  if (new JuteReader(payload, TYPE_AT).int() !== OpCode.reconfig) return undefined;
  const { txn } = decodeTxn(payload);
  return txn.type === OpCode.setData && txn.data !== null ? parseConfig(decodeUtf8(txn.data)) : undefined;
}

export class ServerMachine implements Machine {
  readonly server: Server;
  readonly #context: MachineContext;
  readonly #wire: ClientWire;
  readonly #sometimes: Sometimes;
  #ends: Set<ServerEnd> = new Set();
  #serves = false;
  /** The time of the last tick since the status changed; undefined if a lone leader rests. */
  #lastTickMs: number | undefined;
  /** True from a tick until the timer of the next one is set. */
  #hasTicked = false;

  constructor(context: MachineContext, wire: ClientWire, sometimes: Sometimes) {
    const { knobs, sid, config, transport, storage, process, onInput, onEffect, onFailure } = context;
    this.#context = context;
    this.#wire = wire;
    this.#sometimes = sometimes;
    this.server = new Server({
      sid,
      config,
      transport,
      storage,
      clock: process,
      onInput: (input) => {
        this.#onInput(input);
        onInput(input);
      },
      onEffect: (effect) => {
        if (effect.type === 'heartbeatReceived') this.#wire.checker.onToldOf(sid, effect.payload);
        if (effect.type === 'setTimer' && effect.name === 'tick') this.#onTickSet();
        onEffect(effect);
      },
      onStatus: () => this.#onStatus(),
      onConfig: context.onConfig,
      // In the other seeds, the first request for a change records the configuration.
      reconfigEnabled: knobs.reconfigures === true && knobs.seed % 2 === 0,
      onReadOnly: () => this.#wire.onReadOnly?.(sid),
      onFailure: (error) => {
        this.#wire.disturb();
        onFailure(error);
      },
      tickTimeMs: knobs.tickTimeMs,
      initLimit: knobs.initLimit,
      syncLimit: knobs.syncLimit,
      ...(knobs.snapshotEvery !== undefined && { snapshotEvery: knobs.snapshotEvery }),
      limits: knobs.limits,
      ...(context.founding !== undefined && { founding: context.founding }),
      maxSessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      localSessions: knobs.sessions !== 'ensemble',
      localSessionsUpgrading: knobs.sessions === 'upgrading',
      readOnlyMode: knobs.readOnlyMode,
      enforceQuota: knobs.quotas === 'kept',
      containerCheckIntervalMs: knobs.sweepEveryTicks * knobs.tickTimeMs,
    });
  }

  get sid(): Sid {
    return this.server.sid;
  }

  get reconfigurer(): Server {
    return this.server;
  }

  get status(): Status {
    return this.server.status;
  }

  get lastZxid(): Zxid {
    return this.server.lastZxid;
  }

  start(): void {
    this.#ends = this.#wire.listen(this.sid, this.#context.process, this.#door());
    this.server.start();
  }

  /** Simulates a crash. Some replies may be lost, and some clients see the close only late. */
  stop(): void {
    const { random, process } = this.#context;
    if (this.#serves) this.#wire.disturb();
    this.#wire.unlisten(this.sid, process);
    for (const end of this.#ends) {
      const unsent = chance(random, 500) ? between(random, 0, end.outgoing.length) : 0;
      end.vanish({ unsent, delayMs: chance(random, 300) ? millis(random, 0, 2000) : 0 });
    }
    this.server.stop();
  }

  handOver(to: Sid | undefined): void {
    this.server.handOver(to);
  }

  state(): Uint8Array {
    return this.server.tree.serialize();
  }

  #door(): Door {
    const machine = this;
    return {
      get lastZxid() {
        return machine.lastZxid;
      },
      get serves() {
        return machine.status.serving;
      },
      get watchCount() {
        return machine.server.watchCount;
      },
      accept: (link) => this.server.accept(link),
      onConnect: ({ lastZxidSeen }) => {
        if (lastZxidSeen > this.lastZxid) this.#sometimes.note('client that has seen more than its server');
      },
    };
  }

  #onStatus(): void {
    if (this.#serves) this.#wire.disturb();
    if (this.#serves && this.status.state === 'LOOKING') this.#wire.hold(this.sid);
    this.#serves = this.status.serving;
    this.#lastTickMs = undefined;
    this.#hasTicked = false;
  }

  #onTickSet(): void {
    if (this.#hasTicked) this.#lastTickMs = this.#context.process.now();
    this.#hasTicked = false;
  }

  #onInput(input: Input): void {
    if (input.type === 'timer' && input.name === 'tick') {
      this.#noticeStall();
      this.#lastTickMs = undefined;
      this.#hasTicked = true;
    } else if (input.type === 'propose') {
      this.#noticeStall();
      for (const payload of input.payloads) this.#onProposed(payload);
    }
  }

  #noticeStall(): void {
    if (this.#lastTickMs === undefined) return;
    const { process, knobs } = this.#context;
    if (process.now() - this.#lastTickMs <= TICKS_OF_A_STALL * knobs.tickTimeMs) return;
    // The pause began before the next timer was due.
    this.#wire.checker.onStalled(this.sid, this.#lastTickMs + knobs.tickTimeMs);
  }

  /** Detects a txn that expires a session. For speed, it reads only the header. */
  #onProposed(payload: Uint8Array): void {
    if (new JuteReader(payload, TYPE_AT).int() !== OpCode.closeSession || new JuteReader(payload, CXID_AT).int() !== 0) return;
    const session = new JuteReader(payload).long();
    this.#wire.checker.onExpiring(session, this.sid, this.status.epoch);
    this.#wire.onExpiring?.(session);
  }
}
