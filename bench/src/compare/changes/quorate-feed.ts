/** Quorate's side: `client.changes`, as a user calls it. */
import { connect } from '@quorate/node';
import { DATA_BYTES, FOLDER, znode } from '../order.js';
import type { Feed, FeedPorts } from './feed.js';

export async function quorateFeed(ports: FeedPorts): Promise<Feed> {
  const at = (port: number) => connect(`127.0.0.1:${port}`, { followEnsemble: false, sessionTimeoutMs: 40_000 });
  const [writer, consumer] = await Promise.all([at(ports.writer), at(ports.consumer)]);
  const value = 'x'.repeat(DATA_BYTES);
  let after = 'NOW';
  return {
    write: () => writer.setData(znode(0), value),
    async mark() {
      for await (const { cursor } of consumer.changes(FOLDER, { after: 'NOW' })) {
        after = cursor;
        return;
      }
    },
    async follow(onChanges) {
      for await (const { changes } of consumer.changes(FOLDER, { after })) if (changes.length > 0 && onChanges(changes.length)) return;
    },
    close: async () => void (await Promise.all([writer.close(), consumer.close()])),
  };
}
