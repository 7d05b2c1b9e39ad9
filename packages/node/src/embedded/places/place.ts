/** The port through which a coordinator reaches its ensemble. `src/places` has the adapters. */
import type { Client, ClientLogger } from '@quorate/client';

export interface SessionOptions {
  /** The session timeout to ask for. If absent, the place chooses one that suits it. */
  readonly sessionTimeoutMs?: number | undefined;
  readonly logger?: ClientLogger | undefined;
  /** A signal that ends the attempt to connect. */
  readonly signal?: AbortSignal | undefined;
}

export interface Place {
  /**
   * Opens a new session. The caller closes the client.
   *
   * @throws ZooKeeperError CONNECTION_LOSS if no server has answered in time. The caller may retry.
   */
  connect(options: SessionOptions): Promise<Client>;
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
