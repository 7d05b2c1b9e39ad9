/** The interface through which a coordinator, or `openEnsemble`, reaches its servers. */
import type { CallOptions, Client, ClientLogger, ClientOptions, Connector } from '@quorate/client';
import type { TcpConnectorOptions } from '@quorate/connect';
import type { HistoryOptions } from '@quorate/server/internal';
import type { Ensemble, EnsembleOptions } from 'quorate';

/** The options of a client. The place chooses timeouts that suit it, unless they are given. */
export type SessionOptions = Omit<ClientOptions, 'connector'> & CallOptions;

/** Each kind of place ignores the options that it has no use for. */
export interface PlaceOptions extends TcpConnectorOptions, HistoryOptions {
  readonly logger?: ClientLogger | undefined;
  /** A signal that ends the opening. It has no effect afterwards. */
  readonly signal?: AbortSignal | undefined;
  /** The options of the servers of `memory:`. If they accept SASL, clients log in with `sasl`. */
  readonly ensemble?: Omit<EnsembleOptions, 'servers'> | undefined;
  readonly minFencingToken?: number | undefined;
  /** The memory of the process, if the user has stated it. */
  readonly memoryBytes?: number | undefined;
  /** The longest time for which the server's thread delays an exit. 0 lets the thread just die. */
  readonly exitTimeoutMs?: number | undefined;
  /** Closes the user of the place. It is called first if SIGTERM or SIGINT closes the place. */
  readonly closeUser?: (() => Promise<void>) | undefined;
  /** Aborts the signals of all that the sessions hold, because the process exits. */
  readonly abortUser?: (() => void) | undefined;
  /** Resolves when the callbacks have ended that now rely on what the sessions hold. */
  readonly awaitUser?: (() => Promise<void>) | undefined;
}

export interface Place {
  /**
   * Opens a new session. The caller closes the client.
   *
   * @throws ZooKeeperError CONNECTION_LOSS if no server has answered in time. The caller may retry.
   */
  connect(options: SessionOptions): Promise<Client>;
  /** Undefined if the place only hands out clients. */
  readonly connector?: Connector | undefined;
  /** The servers, if they run in this thread. */
  readonly ensemble?: Ensemble | undefined;
  /** The reason why a readiness probe must fail although a session may exist; else undefined. */
  readonly problem?: string | undefined;
  /** True if its servers record spans, by which fencing tokens lie below zxids. */
  readonly hasTokenSpans?: boolean;
  /** True if its servers run apart from the service, and may have lost their data unnoticed. */
  readonly hasSeparateServers?: boolean;
  /** A likely cause of any trouble, such as a full disk, which is no trouble by itself. */
  readonly suspicion?: string | undefined;
  /** Stops whatever the place has started. The caller has closed its clients. Never rejects. */
  close(): Promise<void>;
}
