/**
 * The znodes of one job: its record, and below it an ephemeral marker while it runs.
 *
 * The record is only written over the version from which the step was planned. So each scheduled
 * time is claimed once, whatever the clocks say. The same txn creates the marker, and nobody plans
 * while there is one, so runs do not overlap.
 *
 * A leader with a timer would lose or repeat the time that falls into a change of leaders.
 */
import { type Client, unless } from '@quorate/client/internal';
import { type Acl, CreateMode, formatSessionId, isZooKeeperError, joinPath, type Zxid } from '@quorate/protocol';
import { persevere } from '@quorate/recipes';
import { decodeRecord, encodeRecord, type JobRecord } from './job-record.js';

export interface StoredJob {
  readonly record: JobRecord;
  readonly version: number;
  readonly isRunning: boolean;
}

/** The right to run a job. */
export interface Claim {
  readonly marker: string;
  /** The version of the record that names the run. */
  readonly version: number;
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
    return { record: decodeRecord(this.path, String(found.data), isRunning), version: found.stat.version, isRunning };
  }

  /** Creates the record, unless another instance has. */
  async create(client: Client, record: JobRecord, signal: AbortSignal): Promise<void> {
    await unless('NODE_EXISTS', client.create(this.path, encodeRecord(record), { parents: true, acl: this.#acl, signal }));
  }

  /** Replaces the record. Returns false if it does not have that version. */
  async write(client: Client, record: JobRecord, version: number): Promise<boolean> {
    return (await unless('NO_NODE', unless('BAD_VERSION', client.setData(this.path, encodeRecord(record), { version })))) !== undefined;
  }

  /** Replaces the record and creates the marker. Returns undefined if another was first. */
  async claim(client: Client, record: JobRecord, version: number): Promise<Claim | undefined> {
    const marker = joinPath(this.path, `run-${formatSessionId(client.sessionId)}`);
    let attempts = 0;
    try {
      const [{ stat }] = await persevere(client, () => {
        attempts++;
        return client.multi([
          { op: 'setData', path: this.path, data: encodeRecord(record), version },
          { op: 'create', path: marker, mode: CreateMode.EPHEMERAL, acl: this.#acl },
        ]);
      });
      return { marker, version: version + 1, zxid: stat.mzxid };
    } catch (error) {
      if (!isZooKeeperError(error, 'BAD_VERSION') && !isZooKeeperError(error, 'NO_NODE')) throw error;
    }
    // An attempt whose answer was lost may have succeeded. Then the marker exists.
    const stat = attempts === 1 ? undefined : await persevere(client, () => client.exists(marker));
    return stat && { marker, version: version + 1, zxid: stat.czxid };
  }

  /** Writes the outcome of a run, unless a later step is recorded, and deletes its marker. */
  async finish(client: Client, { marker, version }: Claim, record: JobRecord): Promise<void> {
    try {
      await this.write(client, record, version);
    } catch (error) {
      // A marker that stayed would stop the job in every instance.
      if (isZooKeeperError(error, 'QUOTA_EXCEEDED') || isZooKeeperError(error, 'NO_AUTH')) await unless('NO_NODE', client.delete(marker));
      throw error;
    }
    await unless('NO_NODE', client.delete(marker));
  }

  /** Waits until no run has a marker, or the session has ended. */
  async untilIdle(client: Client, signal: AbortSignal): Promise<void> {
    for await (const found of client.watchChildren(this.path, { signal })) if (!found?.children.length) return;
  }
}
