/** A client that asks for history that it has no grant for. No reply to it may have any data. */
import { oneIn, type Random } from '@quorate/ports/internal';
import { CHANGES_PATH, type ServerMessage } from '@quorate/protocol/internal';
import { type Client, isZooKeeperError } from 'quorate';
import { between, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import { dataBytesOf } from '../../harness/slow-link.ts';
import { cursorOf } from './consumer.ts';
import { loginOf, type Site } from './site.ts';
import type { TreeHistory } from './tree-history.ts';
import type { World } from './world.ts';
import { ifAnswer } from './writer.ts';

/** Logins, each with subtrees that are above or beside its grant. */
const OUTSIDERS = [
  { login: undefined, roots: ['/', '/o', '/o/a/x', '/p'] },
  { login: `${loginOf('/o')} guessed`, roots: ['/o'] },
  { login: loginOf('/o'), roots: ['/', '/o2', '/o2/a'] },
  { login: loginOf('/o/a'), roots: ['/o', '/o/ab'] },
] as const;

export async function runOutsider(world: World, site: Site, history: TreeHistory): Promise<void> {
  const random = world.random('outsider');
  while (!world.isCalm) {
    const { login, roots } = pick(random, OUTSIDERS);
    const onMessage = (message: ServerMessage): void => {
      if (message.kind === 'reply' && dataBytesOf(message) > 0) world.fail('OnlyWithGrant', `${login ?? 'anyone'} gets data`);
    };
    const client = await site.connect({ random, login, onMessage });
    for (let left = 3; left > 0; left--) {
      await world.sleep(between(random, 0, 3_000));
      const place = history.head === history.origin || oneIn(random, 4) ? 'NOW' : cursorOf(pick(random, history.txns));
      await ask(client, pick(random, roots), place, random).catch((error) => {
        if (isZooKeeperError(error, 'NO_AUTH')) world.sometimes.note('a client without the grant is refused');
        ifAnswer(error);
      });
    }
    await client.close().catch(ifAnswer);
  }
}

function ask(client: Client, root: string, place: string, random: Random): Promise<unknown> {
  const path = `${CHANGES_PATH}${place}${root === '/' ? '' : root}`;
  const first = (after: string | undefined) => client.changes(root, { after })[Symbol.asyncIterator]().next();
  const ways = [() => first(place), () => first(undefined), () => client.getData(path), () => client.multiRead([{ op: 'getData', path }])];
  return pick<() => Promise<unknown>>(random, ways)();
}
