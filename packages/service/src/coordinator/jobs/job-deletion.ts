/**
 * Deletes a job without letting two runs overlap.
 *
 * An instance that still schedules the job begins it anew at once. So a run in progress is asked to
 * end, by a write to its marker, and is awaited. Meanwhile an ephemeral child of the record keeps
 * the next run from starting: every release takes it for the marker of a run.
 */
import { type Client, unless, unlessAborted } from '@quorate/client/internal';
import { baseNameOf, CreateMode, joinPath } from '@quorate/protocol';
import { untilGone } from '@quorate/recipes/internal';
import type { Context } from '../context.js';
import { Deletion } from '../deletion.js';
import { namedPath } from '../names.js';
import { MARKER_PREFIX } from './job-store.js';

/** @param withdrawn resolves when this instance writes nothing more about the job. */
export async function deleteJob(context: Context, name: string, withdrawn: Promise<void>, callersSignal?: AbortSignal): Promise<void> {
  const { sessions, root, acl, logger } = context;
  const path = namedPath(root, 'jobs', name);
  const blocker = joinPath(path, 'deleting');
  const beside = ['job-requests', 'job-history'].map((folder) => namedPath(root, folder, name));
  const deletion = new Deletion(path);
  let hasBlocked = false;

  async function prepare(client: Client, children: string[], signal: AbortSignal): Promise<string[] | undefined> {
    const marker = children.find((child) => baseNameOf(child).startsWith(MARKER_PREFIX));
    if (marker === undefined) {
      await unlessAborted(withdrawn, { signal });
      const stats = await Promise.all(beside.map((each) => client.exists(each, { signal })));
      return [...children, ...beside.filter((_, at) => stats[at] !== undefined)];
    }
    hasBlocked = true;
    await unless('NO_NODE', unless('NODE_EXISTS', client.create(blocker, '', { mode: CreateMode.EPHEMERAL, acl, signal })));
    await unless('NO_NODE', client.setData(marker, '', { signal }));
    await untilGone(client, marker, { signal });
    return undefined;
  }

  try {
    await sessions.run((client, signal) => deletion.perform(client, { signal }, (all) => prepare(client, all, signal)), callersSignal);
  } finally {
    const onError = (err: unknown): unknown =>
      sessions.ended.aborted || logger.warn({ err, job: name }, `${blocker} could not be removed, and stops the job: delete it`);
    if (hasBlocked) sessions.run((client) => unless('NO_NODE', client.delete(blocker))).catch(onError);
  }
}
