/**
 * Deletes a machine while its replicas run.
 *
 * A machine ends with the txn that deletes `head`. The other znodes are then remains, which any
 * client may sweep. Each txn of a sweep fails if there is a head, so it spares the next machine.
 *
 * A tool that deletes a subtree takes the znodes in an order of its own, and may stop halfway. No
 * new replica could read what is left. So a replica of a disposable machine completes the deletion,
 * once the whole log has gone, or parts of both the log and the snapshot. A lesser loss may be a
 * slip of the hand, and stops the replica.
 */
import { type Client, isMultiError, type MultiError, type Operation, pathBatches, unless } from '@quorate/client/internal';
import { baseNameOf, childrenEver, joinPath } from '@quorate/protocol/internal';
import { onOneConnection } from '@quorate/recipes/internal';
import { isMachineError, MachineError } from '../core/machine-error.js';
import { type Head, type Position, pieceNamed, ZnodeLayout } from '../core/znode-layout.js';
import { type Access, childrenOf, DELETES_MAX, headOf, type Route } from './requests.js';

/** Hears that this replica has completed a deletion, with the path of a znode that had gone. */
export type OnHalfDeleted = (lost: string) => void;

/** The cause of a failure, if the znodes no longer have the log that was read from them. */
export class LostLogError extends Error {
  constructor(fact: string, explanation = 'Somebody has changed its znodes, or the servers have lost data') {
    super(`${fact}. ${explanation}`);
  }
}

/** Returns the failure of a replica that has lost its log. */
export function damage({ layout, replica }: Access, fact: string, explanation?: string): MachineError {
  const cause = new LostLogError(fact, explanation);
  return new MachineError('FAILED', `replica ${replica} of the machine at ${layout.root} has stopped: ${cause.message}`, { cause });
}

/** Returns true if a replica or a caller has stopped because the log that it knew has gone. */
export function hasLostLog(error: unknown): boolean {
  return isMachineError(error, 'FAILED') && error.cause instanceof LostLogError;
}

/** Returns work that deletes a machine. If it is repeated, it spares one that was created anew. */
export function machineDeletion(path: string, acl: Route['acl']): (client: Client, signal: AbortSignal) => Promise<void> {
  const layout = new ZnodeLayout(path);
  let doomed: { readonly head: Head | undefined } | undefined;
  const remove = async (route: Route): Promise<void> => {
    await route.client.sync('/', route.once);
    doomed ??= { head: await headOf(route) };
    if (doomed.head !== undefined) await deleteHead(route, doomed.head.id);
    await sweep(route, [path]);
  };
  return (client, signal) =>
    onOneConnection(client, (bound) => remove({ client, layout, acl, once: { ...bound, retry: false } }), { signal });
}

/**
 * Deletes the head of a machine, if it still has that id. Returns true if this call has done so.
 *
 * @param version the only generation in which to delete it.
 */
async function deleteHead(route: Route, id: string, version = -1): Promise<boolean> {
  const { client, layout, once } = route;
  for (;;) {
    const [log, head] = await Promise.all([unless('NO_NODE', client.getChildren(layout.log, once)), headOf(route)]);
    if (head?.id !== id || (version !== -1 && head.generation !== version)) return false;
    // No txn can check the id. But the next machine has segments, and none of the present ones.
    const segment = log?.children[0];
    const isSame: Operation[] =
      segment !== undefined
        ? [{ op: 'check', path: joinPath(layout.log, segment) }]
        : log === undefined
          ? absenceOf(route, layout.log)
          : [deletionOf(layout.log)];
    const refusal = await attempt(route, [{ op: 'delete', path: layout.head, version }, ...isSame]);
    if (refusal === undefined) return true;
    if (refusal.index === 0 && refusal.code === 'NOT_EMPTY') throw refusal;
  }
}

/** Deletes the given znodes with all below them, until they have gone or there is a head. */
export async function sweep(route: Route, paths: readonly string[]): Promise<void> {
  const { client, layout, once } = route;
  for (const path of paths) {
    while ((await client.exists(path, once)) !== undefined) {
      if ((await client.exists(layout.head, once)) !== undefined) return;
      await sweepOnce(route, [path]);
    }
  }
}

/** Returns false if another client has got in the way. */
async function sweepOnce(route: Route, paths: readonly string[]): Promise<boolean> {
  const { root, head } = route.layout;
  if (paths.includes(head)) return false;
  for (let at = 0; at < paths.length;) {
    const [batch = []] = pathBatches(route.client, paths.slice(at, at + DELETES_MAX), DELETES_MAX, absenceOf(route, head));
    const deletes = batch.map(deletionOf);
    // The deletes come first, because they make room below a quota.
    const refusal = await attempt(route, paths[0] === root ? deletes : [...deletes, ...absenceOf(route, head)]);
    if (refusal === undefined) {
      at += batch.length;
      continue;
    }
    if (refusal.code !== 'NOT_EMPTY') return false;
    const parent = paths[at + refusal.index] as string;
    const children = (await childrenOf(route, parent)).map((name) => joinPath(parent, name));
    if (!(await sweepOnce(route, children))) return false;
  }
  return true;
}

/**
 * Ends a machine that somebody has begun to delete. A folder that it only lacks is created again.
 *
 * @returns the path of a lost part, if this call has ended the machine.
 * @throws MachineError if the loss is too small to show that.
 */
export async function endIfPartial(route: Access): Promise<string | undefined> {
  const { layout, acl } = route;
  const head = await headOf(route);
  if (head === undefined) return undefined;
  const [folders, piece, ...entries] = await Promise.all([
    childrenOf(route, layout.root),
    lostPiece(route, head),
    ...neededFrom(head).map((position) => lostEntry(route, head.id, position)),
  ]);
  const entry = entries.find((path) => path !== undefined);
  const part = piece ?? entry;
  if (part !== undefined) {
    const isDeletion = (piece !== undefined && entry !== undefined) || (await childrenOf(route, layout.log)).length === 0;
    if (isDeletion) return (await deleteHead(route, head.id, head.generation)) ? part : undefined;
    const now = await headOf(route);
    // In a later generation, a replica may have trimmed that part.
    if (now?.id !== head.id || now.generation !== head.generation) return undefined;
    const step = `Quorate has deleted nothing. Restore the servers from a backup, or begin empty by "deleteall ${layout.root}" in a shell`;
    throw damage(route, `${part} is missing`, step);
  }
  for (const path of [layout.snapshots, layout.replicas].filter((folder) => !folders.includes(baseNameOf(folder)))) {
    await attempt(route, [
      { op: 'check', path: layout.head },
      { op: 'create', path, acl },
    ]);
  }
  return undefined;
}

/** Returns true if a new replica needs a znode, so that no replica trims it in this generation. */
export function isNeeded(layout: ZnodeLayout, head: Head, path: string): boolean {
  const isInLog = ({ segment, entry }: Position): boolean =>
    path === layout.segment(head.id, segment) || (layout.entryAt(path, head.id, segment) ?? -1) >= entry;
  const isPiece = head.snapshot !== undefined && pieceNamed(baseNameOf(path))?.snapshot === head.snapshot.name;
  return isPiece || path === layout.snapshots || path === layout.replicas || neededFrom(head).some(isInLog);
}

/** Returns the first needed entry of each needed segment. */
function neededFrom({ generation, snapshot }: Head): Position[] {
  const open = { segment: generation, entry: 0 };
  return snapshot === undefined ? [open] : [{ segment: generation - 1, entry: snapshot.entries }, open];
}

async function lostPiece(route: Route, { snapshot }: Head): Promise<string | undefined> {
  if (snapshot === undefined) return undefined;
  const { layout } = route;
  const needed = Array.from({ length: snapshot.pieces }, (_, index) => layout.piece(snapshot.name, index));
  return firstLost(needed, await childrenOf(route, layout.snapshots));
}

async function lostEntry(route: Route, id: string, { segment, entry }: Position): Promise<string | undefined> {
  const { client, layout, once } = route;
  const path = layout.segment(id, segment);
  const stat = await client.exists(path, once);
  if (stat === undefined) return path;
  if (childrenEver(stat) === stat.numChildren) return undefined;
  const needed = Array.from({ length: childrenEver(stat) - entry }, (_, at) => layout.entry(id, { segment, entry: entry + at }));
  return firstLost(needed, await childrenOf(route, path));
}

function firstLost(paths: readonly string[], names: readonly string[]): string | undefined {
  const present = new Set(names);
  return paths.find((path) => !present.has(baseNameOf(path)));
}

function deletionOf(path: string): Operation {
  return { op: 'delete', path };
}

/** Returns operations that fail if a znode exists. No check does that, but a creation does. */
function absenceOf({ acl }: Route, path: string): Operation[] {
  return [{ op: 'create', path, acl }, deletionOf(path)];
}

/** Performs a txn. Returns its error if the znodes are not as it expects them. */
async function attempt({ client, once }: Route, operations: readonly Operation[]): Promise<MultiError | undefined> {
  try {
    await client.multi(operations, once);
    return undefined;
  } catch (error) {
    if (isMultiError(error) && ['NO_NODE', 'NODE_EXISTS', 'NOT_EMPTY', 'BAD_VERSION'].includes(error.code)) return error;
    throw error;
  }
}
