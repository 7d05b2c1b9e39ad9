/**
 * A node-cron `RunCoordinator` that lets only one of many instances run a scheduled job.
 *
 * Each job has a znode that holds the scheduled time of its last run. An instance writes the new
 * time there before it runs the job. If another instance was first, it skips the run.
 */
import { randomUUID } from 'node:crypto';
import type { RunCoordinator } from 'node-cron';
import { type Client, isZooKeeperError } from 'quorate';

/** The length of the ISO time at the end of a node-cron key: `report:2026-01-31T03:00:00.000Z`. */
const TIME_LENGTH = 24;

/** @param root the parent of the jobs' znodes. It is created if it does not exist. */
export function runCoordinator(client: Client, root = '/cron'): RunCoordinator {
  return {
    async shouldRun(key) {
      const path = `${root}/${encodeURIComponent(key.slice(0, -TIME_LENGTH - 1))}`;
      const time = key.slice(-TIME_LENGTH);
      const mine = `${time} ${randomUUID()}`;
      await client.ensurePath(path);
      for (;;) {
        const { data, stat } = await client.getData(path);
        const last = data.toString();
        // After a lost connection, our own entry says that the write was done.
        if (last.slice(0, TIME_LENGTH) >= time) return last === mine;
        await client.setData(path, mine, { version: stat.version }).catch((error) => {
          if (!isZooKeeperError(error, 'BAD_VERSION') && !isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
        });
      }
    },
  };
}
