/** Turns the zxids of grants into fencing tokens (docs/service/locks.md#fencing-tokens). */
import type { Client, ClientLogger } from '@quorate/client';
import { isZooKeeperError, joinPath, type Zxid } from '@quorate/protocol';
import { decodeSpans, NO_SPANS, TOKENS_PATH, type TokenSpans, tokenOf } from '@quorate/server/internal';
import type { AbortOptions } from './arguments.js';
import type { Context } from './context.js';
import type { Sessions } from './sessions.js';

/** The step for an operator whose tokens have begun anew. */
const RAISE_TOKENS = "if a database refuses them, give Quorate's servers minFencingToken, or make the database forget its greatest token";

export class FencingTokens {
  readonly #logger: ClientLogger;
  /** False if the servers never record spans, so that every zxid is its own token. */
  readonly #hasSpans: boolean;
  #spans: TokenSpans = NO_SPANS;
  /** The read whose watch has not fired yet, on a connection that has not ended. */
  #reading: Promise<void> | undefined;
  #isCurrent: boolean;
  /** The greatest tokens of the newest session and of the earlier ones. */
  #greatest: { client?: Client; own: number; earlier: number } = { own: 0, earlier: 0 };

  constructor(sessions: Sessions, hasSpans: boolean, logger: ClientLogger) {
    this.#hasSpans = hasSpans;
    this.#isCurrent = !hasSpans;
    this.#logger = logger;
    sessions.onConnected(this.#forget);
  }

  /**
   * True if the tokens of all zxids that the client has seen are known. A watch fires before any
   * reply that shows a later txn.
   */
  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  /** @throws ZooKeeperError if the read fails. */
  async catchUp(client: Client): Promise<void> {
    while (!this.#isCurrent) {
      this.#reading ??= this.#read(client);
      await this.#reading;
    }
  }

  /** Returns false for a zxid that is so old that the servers have forgotten its token. */
  knows(zxid: Zxid): boolean {
    return zxid >= this.#spans.since;
  }

  /** Returns the token of a znode or a write of this client, which has caught up since. */
  of(client: Client, zxid: Zxid): number {
    const token = tokenOf(this.#spans, zxid);
    if (client.state === 'CONNECTED') this.#warnIfFallen(client, token);
    return token;
  }

  warnOfFall(fencingToken: number, earlier: number): void {
    this.#logger.warn({ fencingToken, earlier }, `fencing tokens have begun anew, at ${fencingToken} after ${earlier}: ${RAISE_TOKENS}`);
  }

  #warnIfFallen(client: Client, token: number): void {
    const { own, earlier } = this.#greatest;
    if (client !== this.#greatest.client) this.#greatest = { client, own: 0, earlier: Math.max(own, earlier) };
    if (token <= this.#greatest.earlier) {
      this.warnOfFall(token, this.#greatest.earlier);
      this.#greatest.earlier = 0;
    }
    this.#greatest.own = Math.max(this.#greatest.own, token);
  }

  /** Drops the spans, because they have changed, or another connection may show another store. */
  readonly #forget = (): void => {
    this.#reading = undefined;
    this.#isCurrent = !this.#hasSpans;
  };

  #read(client: Client): Promise<void> {
    const reading: Promise<void> = readSpans(client, this.#forget).then(
      (spans) => {
        if (this.#reading !== reading) return;
        this.#spans = spans;
        this.#isCurrent = true;
      },
      (error) => {
        if (this.#reading === reading) this.#forget();
        throw error;
      },
    );
    return reading;
  }
}

/** Warns if separate servers have no coordinator yet. They may have lost one, with its tokens. */
export async function warnIfUnused(
  sessions: Sessions,
  { root, logger, signal }: Pick<Context, 'root' | 'logger'> & AbortOptions,
): Promise<void> {
  const stat = await sessions.run((client, either) => client.exists(joinPath(root, 'locks'), { signal: either }), signal);
  if (stat === undefined) logger.warn({ root }, `these servers have no coordinator yet, so fencing tokens begin anew: ${RAISE_TOKENS}`);
}

async function readSpans(client: Client, watch: () => void): Promise<TokenSpans> {
  const [, found] = await Promise.all([
    client.exists(TOKENS_PATH, { watch }),
    client.getData(TOKENS_PATH).catch((error) => (isZooKeeperError(error, 'NO_NODE') ? undefined : Promise.reject(error))),
  ]);
  return found === undefined ? NO_SPANS : decodeSpans(found.data, found.stat.mzxid);
}
