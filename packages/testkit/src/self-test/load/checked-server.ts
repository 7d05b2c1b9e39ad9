/** A server of the simulated clients. It tells their checker what it hears and decides. */

import type { ClientMessage, ServerMessage } from '@quorate/protocol/internal';
import { decodeTxn, decodeUtf8, encodeServerMessage, JuteReader, OpCode, parseConfig } from '@quorate/protocol/internal';
import type { Config, Input } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';
import type { ServerContext } from '../../world/sim-ensemble.js';
import type { StreamEnd, StreamHandler } from '../../world/stream.js';
import { ZnodeServer } from '../../world/znode-server.js';
import type { ServerAccount } from '../check/calm-checker.js';
import type { WireConnection } from '../check/client-history.js';
import { type ClientWire, ServerCodec, type TaggedMessage } from './client-wire.js';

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

/** Returns what each serving server says about itself. */
export function accountsOf({ ensemble }: SimWorld): ServerAccount[] {
  return ensemble.sids.flatMap((sid) => {
    const checked = ensemble.server(sid);
    if (!(checked instanceof CheckedServer) || !checked.status.serving) return [];
    return { sid, connections: checked.connections, watchCount: checked.server.watchCount, lastZxid: checked.lastZxid };
  });
}

export class CheckedServer extends ZnodeServer {
  /** The connections that are open at the server, and have delivered a message to it. */
  readonly connections = new Set<WireConnection>();
  readonly #wire: ClientWire;
  #serves = false;
  /** The time of the last tick since the status changed; undefined if a lone leader rests. */
  #lastTickMs: number | undefined;
  /** True from a tick until the timer of the next one is set. */
  #hasTicked = false;

  constructor(context: ServerContext, wire: ClientWire) {
    const { sid, onInput, onEffect, onFailure } = context;
    super(context, {
      onInput: (input) => {
        this.#onInput(input);
        onInput(input);
      },
      onEffect: (effect) => {
        if (effect.type === 'heartbeatReceived') wire.checker.onToldOf(sid, effect.payload);
        if (effect.type === 'setTimer' && effect.name === 'tick') this.#onTickSet();
        onEffect(effect);
      },
      onStatus: () => this.#onStatus(),
      onReadOnly: () => wire.onReadOnly?.(sid),
      onFailure: (error) => {
        wire.disturbances++;
        onFailure(error);
      },
    });
    this.#wire = wire;
  }

  override start(): void {
    this.#wire.checker.onBegun(this.server.sid);
    super.start();
  }

  override stop(): void {
    if (this.#serves) this.#wire.disturbances++;
    super.stop();
  }

  protected override serve(end: StreamEnd<TaggedMessage<ServerMessage>>): StreamHandler<TaggedMessage<ClientMessage>> {
    const { checker, world, writer } = this.#wire;
    const codec = new ServerCodec();
    let connection: WireConnection | undefined;
    const send = (message: ServerMessage): void => {
      // A server sends nothing before the client's first message.
      if (connection === undefined) return;
      if (message.kind === 'connected') checker.onHandshakeAnswered(connection, message, this.lastZxid);
      end.send({ connection, content: world.knobs.codecs ? encodeServerMessage(message, writer) : message });
    };
    const port = this.accept(end, send, () => connection && this.connections.delete(connection));
    return {
      onMessage: (tagged) => {
        if (connection === undefined) {
          connection = tagged.connection;
          connection.serverEnd = end;
          this.connections.add(connection);
        }
        checker.onHeard(connection);
        const message = tagged.content instanceof Uint8Array ? codec.decode(tagged.content) : tagged.content;
        if (message.kind === 'connect' && message.lastZxidSeen > this.lastZxid)
          world.sometimes.note('client that has seen more than its server');
        port.onMessage(message);
      },
      onClose: port.onClose,
    };
  }

  #onStatus(): void {
    if (this.#serves) this.#wire.disturbances++;
    if (this.#serves && this.status.state === 'LOOKING') this.#wire.onHolding?.(this.server.sid, [...this.connections]);
    this.#serves = this.status.serving;
    this.#lastTickMs = undefined;
    this.#hasTicked = false;
  }

  #onTickSet(): void {
    if (this.#hasTicked) this.#lastTickMs = this.context.process.now();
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
    const { process, knobs } = this.context;
    if (process.now() - this.#lastTickMs <= TICKS_OF_A_STALL * knobs.tickTimeMs) return;
    // The pause began before the next timer was due.
    this.#wire.checker.onStalled(this.server.sid, this.#lastTickMs + knobs.tickTimeMs);
  }

  /** Detects a txn that expires a session. For speed, it reads only the header. */
  #onProposed(payload: Uint8Array): void {
    if (new JuteReader(payload, TYPE_AT).int() !== OpCode.closeSession || new JuteReader(payload, CXID_AT).int() !== 0) return;
    const session = new JuteReader(payload).long();
    this.#wire.checker.onExpiring(session, this.server.sid, this.status.epoch);
    this.#wire.onExpiring?.(session);
  }
}
