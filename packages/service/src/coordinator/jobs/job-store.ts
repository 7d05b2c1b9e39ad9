/**
 * The znodes of one job: its record, and below it an ephemeral marker while it runs.
 *
 * The record is only written over the version from which the step was planned. So each scheduled
 * time is claimed once, whatever the clocks say. The same txn creates the marker, and nobody plans
 * while there is one, so runs do not overlap.
 *
 * A version names a record only during the connection on which it was read, because the store may
 * go back between two connections. So no write is sent on a later one.
 *
 * A leader with a timer would lose or repeat the time that falls into a change of leaders.
 */
import { type Client, isTransient, unless } from '@quorate/client/internal';
import { type Acl, CreateMode, formatSessionId, isZooKeeperError, joinPath, type Stat, type Zxid } from '@quorate/protocol';
import { onOneConnection, RecipeError, Watchpost } from '@quorate/recipes/internal';
import { decodeRecord, encodeRecord, type JobRecord } from './job-record.js';

export interface StoredJob {
  readonly record: JobRecord;
  readonly stat: Stat;
  readonly version: number;
  readonly isRunning: boolean;
  /** The signal of the connection on which the record was read. */
  readonly connection: AbortSignal;
}

/** The right to run a job. */
export interface Claim {
  readonly marker: string;
  /** The txn that wrote the record which names the run. */
  readonly zxid: Zxid;
}

export class JobStore {
  readonly path: string;
  readonly #acl: readonly Acl[] | undefined;

  constructor(path: string, acl: readonly Acl[] | undefined) {
    this.path = path;
    this.#acl = acl;
  }

  async read(client: Client, signal: AbortSignal): Promise<StoredJob | undefined> {
    const found = await unless('NO_NODE', client.getData(this.path, { signal }));
    if (found === undefined) return undefined;
    const isRunning = found.stat.numChildren > 0;
    const record = decodeRecord(this.path, String(found.data), isRunning);
    return { record, stat: found.stat, version: found.stat.version, isRunning, connection: client.connectionSignal };
  }

  /** Creates the record, unless another instance has. */
  async create(client: Client, record: JobRecord, signal: AbortSignal): Promise<void> {
    await unless('NODE_EXISTS', client.create(this.path, encodeRecord(record), { parents: true, acl: this.#acl, signal }));
  }

  /**
   * Replaces the record that was read. Returns false if it has changed.
   *
   * @throws ZooKeeperError CONNECTION_LOSS if the connection of the read has ended.
   */
  async write(client: Client, record: JobRecord, { version, connection }: Pick<StoredJob, 'version' | 'connection'>): Promise<boolean> {
    const written = client.setData(this.path, encodeRecord(record), { version, signal: connection });
    return (await unless('NO_NODE', unless('BAD_VERSION', written))) !== undefined;
  }

  /**
   * Replaces the record that was read, and creates the marker. Returns undefined if that was not
   * done, because another instance was first or the connection has ended.
   */
  async claim(client: Client, record: JobRecord, { version, connection }: StoredJob): Promise<Claim | undefined> {
    const marker = joinPath(this.path, `run-${formatSessionId(client.sessionId)}`);
    try {
      const [{ stat }] = await client.multi(
        [
          { op: 'setData', path: this.path, data: encodeRecord(record), version },
          { op: 'create', path: marker, mode: CreateMode.EPHEMERAL, acl: this.#acl },
        ],
        { signal: connection },
      );
      return { marker, zxid: stat.mzxid };
    } catch (error) {
      if (isZooKeeperError(error, 'BAD_VERSION') || isZooKeeperError(error, 'NO_NODE')) return undefined;
      if (!isTransient(error)) throw error;
    }
    // The attempt may have succeeded. Then the marker exists.
    const stat = await onOneConnection(client, async (bound) => {
      await client.sync(this.path, bound);
      return client.exists(marker, bound);
    });
    return stat && { marker, zxid: stat.czxid };
  }

  /** Writes the outcome of a run, unless another step is recorded, and deletes its marker. */
  async finish(
    client: Client,
    { marker, zxid }: Claim,
    records: { readonly claimed: JobRecord; readonly ended: JobRecord },
  ): Promise<void> {
    try {
      // The server of a later session may lag behind the claim.
      await client.sync(this.path);
      const found = await unless('NO_NODE', client.getData(this.path));
      if (found?.stat.mzxid === zxid && String(found.data) === encodeRecord(records.claimed))
        await this.write(client, records.ended, { version: found.stat.version, connection: client.connectionSignal });
    } catch (error) {
      // A marker that stayed would stop the job in every instance.
      if (isZooKeeperError(error, 'QUOTA_EXCEEDED') || isZooKeeperError(error, 'NO_AUTH')) await unless('NO_NODE', client.delete(marker));
      throw error;
    }
    await unless('NO_NODE', client.delete(marker));
  }

  /** Calls `onLost` if the marker of a run is gone before the signal aborts. */
  guard(client: Client, { marker }: Claim, signal: AbortSignal, onLost: (reason: RecipeError) => void): void {
    new Watchpost(client).untilGone(marker, { signal }).then(
      () => onLost(new RecipeError('LOST', `${marker} is gone: somebody has removed it, or the store has gone back`)),
      // The wait fails at the end of the run or the session.
      () => {},
    );
  }

  /** Waits until no run has a marker, or the session has ended. */
  async untilIdle(client: Client, signal: AbortSignal): Promise<void> {
    for await (const found of client.watchChildren(this.path, { signal })) if (!found?.children.length) return;
  }
}
