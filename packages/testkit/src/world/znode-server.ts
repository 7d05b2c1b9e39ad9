/** The shipped `Server` on simulated ports. Its clients connect over the simulated network. */

import type { ClientMessage, ServerMessage, Zxid } from '@quorate/protocol/internal';
import { Server, type ServerOptions } from '@quorate/server';
import type { Sid, Status } from '@quorate/zab/internal';
import { replicaOptionsOf, type ServerContext, type SimServer } from './sim-ensemble.js';
import { hostOf } from './sim-network.js';
import type { StreamEnd, StreamHandler } from './stream.js';

export class ZnodeServer implements SimServer {
  readonly server: Server;
  protected readonly context: ServerContext;
  /** The server's ends of the open client connections. */
  protected readonly ends = new Set<StreamEnd>();

  /** @param callbacks the options that replace or add to those of the context. */
  constructor(
    context: ServerContext,
    callbacks: Pick<ServerOptions, 'onInput' | 'onEffect' | 'onStatus' | 'onReadOnly' | 'onFailure'> = {},
  ) {
    const { knobs } = context;
    this.context = context;
    this.server = new Server({
      ...replicaOptionsOf(context),
      onConfig: context.onConfig,
      // In the other seeds, the first request for a change records the configuration.
      reconfigEnabled: knobs.reconfigures === true && knobs.seed % 2 === 0,
      maxSessionTimeoutMs: knobs.sessionTimeoutTicks * knobs.tickTimeMs,
      localSessions: knobs.sessions !== 'ensemble',
      localSessionsUpgrading: knobs.sessions === 'upgrading',
      readOnlyMode: knobs.readOnlyMode,
      enforceQuota: knobs.quotas === 'kept',
      containerCheckIntervalMs: knobs.sweepEveryTicks * knobs.tickTimeMs,
      ...callbacks,
    });
  }

  get reconfigurer(): Server {
    return this.server;
  }

  get status(): Status {
    return this.server.status;
  }

  get members(): readonly Sid[] {
    return this.server.members;
  }

  get lastZxid(): Zxid {
    return this.server.lastZxid;
  }

  start(): void {
    const { sid, network, process } = this.context;
    network.listen(`${hostOf(sid)}/client`, process, (_from, end) => {
      this.ends.add(end);
      return this.serve(end);
    });
    this.server.start();
  }

  /** Simulates a crash. */
  stop(): void {
    const { sid, network, process, random } = this.context;
    network.unlisten(`${hostOf(sid)}/client`, process);
    for (const end of this.ends) end.crash(random, 2000);
    this.server.stop();
  }

  handOver(to: Sid | undefined): void {
    this.server.handOver(to);
  }

  state(): Uint8Array {
    return this.server.tree.serialize();
  }

  /** Passes the messages of a client's stream to the server and back. */
  protected serve(end: StreamEnd<unknown>): StreamHandler<unknown> {
    return this.accept(end, (message) => end.send(message));
  }

  protected accept(end: StreamEnd, send: (message: ServerMessage) => void, onEnded?: () => void): StreamHandler<ClientMessage> {
    const forget = (): void => {
      this.ends.delete(end);
      onEnded?.();
    };
    const port = this.server.accept({
      send,
      close: () => {
        forget();
        end.close();
      },
    });
    return {
      onMessage: (message) => port.receive(message),
      onClose: () => {
        forget();
        port.closed();
      },
    };
  }
}
