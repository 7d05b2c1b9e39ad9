/**
 * The steps before a replica first reads its log: it creates the znodes of the machine, empty or
 * from a backup, and waits until the log begins with a version that it has.
 *
 * One txn creates `head` and everything that it needs. A restore writes its pieces before that,
 * under names that only the backup decides. So several replicas share the work, and the next one
 * continues a restore that was interrupted.
 */
import { isMultiError, type Operation, pause, unless } from '@quorate/client/internal';
import { decodeUtf8, isZooKeeperError, joinPath } from '@quorate/protocol/internal';
import { type Machine, versionsOf } from '../core/definition.js';
import { encodeHead, type Head, pieceNamed, type StoredSnapshot, snapshotName } from '../core/znode-layout.js';
import { backupToRestore } from '../operating/backup-file.js';
import { nextBlock } from '../operating/snapshot-pieces.js';
import { type OnHalfDeleted, sweep } from './deletion.js';
import { REPORT_MS } from './progress-report.js';
import { type Access, childrenOf, headOf } from './requests.js';
import { carry } from './window.js';

/** The pause between two looks at something that another replica is writing, in milliseconds. */
const LOOK_AGAIN_MS = 100;

/** The writer in the names of a backup's pieces. The name of a replica has more parts. */
const RESTORE = 'restore';

export interface Founding {
  readonly machine: Machine;
  /** The file of the backup with which a new machine begins. */
  readonly restore: string | undefined;
  /** Defined if the machine is disposable, so that what a deletion has left may be swept. */
  readonly onHalfDeleted?: OnHalfDeleted | undefined;
  /** Receives the reason of a wait. */
  onWait(reason: string): void;
}

/** @throws MachineError for foreign znodes or an unusable backup, or any error of a request. */
export async function foundOrFind(access: Access, founding: Founding): Promise<void> {
  const { client, signal } = access;
  const beganMs = client.clock.now();
  for (;;) {
    const head = await headOf(access);
    if (head === undefined && (await found(access, founding))) continue;
    const reason = head === undefined ? restoreWait(access) : await versionWait(access, head, founding.machine, beganMs);
    if (reason === undefined) return;
    founding.onWait(reason);
    await pause(client.clock, LOOK_AGAIN_MS, { signal });
  }
}

/** Creates the machine, unless another is faster. Returns false if a restore is in the way. */
async function found(access: Access, founding: Founding): Promise<boolean> {
  const { client, layout, acl, once } = access;
  const { restore } = founding;
  const snapshot = restore === undefined ? undefined : await writeBackup(access, restore, founding);
  if (restore === undefined) await client.ensurePath(layout.root, { ...once, acl });
  else if (snapshot === undefined) return true;
  const id = client.sessionId.toString(16).replace('-', '') + client.random.uint32().toString(16);
  const create = (path: string): Operation => ({ op: 'create', path, acl });
  const operations: Operation[] = [
    { op: 'create', path: layout.head, data: encodeHead(id), acl },
    ...[layout.log, layout.segment(id, 0), layout.replicas].map(create),
  ];
  if (snapshot === undefined) operations.push(create(layout.snapshots));
  else {
    operations.push({ op: 'setData', path: layout.head, data: encodeHead(id, snapshot) }, create(layout.segment(id, 1)));
    for (let index = 0; index < snapshot.pieces; index++) operations.push({ op: 'check', path: layout.piece(snapshot.name, index) });
  }
  try {
    await client.multi(operations, once);
    return true;
  } catch (error) {
    if (founding.onHalfDeleted !== undefined && (isZooKeeperError(error, 'NODE_EXISTS') || isZooKeeperError(error, 'NO_NODE'))) {
      await sweep(access, [layout.log, layout.snapshots, layout.replicas]);
      return true;
    }
    if (!isMultiError(error) || error.code !== 'NODE_EXISTS') throw error;
    if (error.index === 0) return true;
    if (operations[error.index]?.path !== layout.snapshots) throw error;
    if ((await childrenOf(access, layout.snapshots)).every((name) => pieceNamed(name)?.replica === RESTORE)) return false;
    // The restore may have ended since, and a replica may have begun the next snapshot.
    if ((await headOf(access)) === undefined) throw error;
    return true;
  }
}

/** Writes the pieces of a backup. Returns undefined if the machine has been created meanwhile. */
async function writeBackup(access: Access, file: string, { machine, onWait }: Founding): Promise<StoredSnapshot | undefined> {
  const { client, layout, acl, signal, once } = access;
  onWait(`the backup ${file} is still being restored`);
  const { pieces: contents, checksum, version } = await backupToRestore(file, machine);
  await client.ensurePath(layout.snapshots, { ...once, acl });
  const name = snapshotName(1, RESTORE, checksum);
  const parts = contents.values();
  let [pieces, bytes] = [0, 0];
  for (;;) {
    const data = await nextBlock(parts, client.clock, signal);
    if (data.length === 0) return { name, pieces, bytes, entries: 0, version };
    const path = layout.piece(name, pieces++);
    const [head, piece] = await Promise.all([client.exists(layout.head, once), client.exists(path, once)]);
    if (head !== undefined) return undefined;
    if (piece === undefined)
      await unless('NODE_EXISTS', carry(access, { bytes: data.length, send: () => client.create(path, data, { ...once, acl }) }));
    bytes += data.length;
  }
}

function restoreWait({ layout: { root } }: Access): string {
  return `a restore at ${root} is under way, or was interrupted. To finish it, give the option restore. To begin empty, delete ${root}`;
}

/**
 * Returns a reason to wait if the log begins with a version that this replica lacks, and another
 * replica may be writing the snapshot that ends this. That replica's report of the version may
 * still be on its way.
 */
async function versionWait(access: Access, head: Head, machine: Machine, beganMs: number): Promise<string | undefined> {
  const { client, layout, once } = access;
  const { version: oldest } = versionsOf(machine)[0] as Machine;
  if ((head.snapshot?.version ?? 1) >= oldest) return undefined;
  const reason = `no replica has written a snapshot of version ${oldest} yet`;
  for (const name of await childrenOf(access, layout.replicas)) {
    if (client.clock.now() - beganMs < 2 * REPORT_MS) return reason;
    const report = await unless('NO_NODE', client.getData(joinPath(layout.replicas, name), once));
    if (Number(/"version":(\d+)/.exec(decodeUtf8(report?.data ?? new Uint8Array(0)))?.[1]) >= oldest) return reason;
  }
  return undefined;
}
