import { type Client, unless } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import type { Stage } from '../../scenario/scenario.js';

/**
 * Fails the scenario if a recipe has left znodes in its directory, once nobody uses it and all
 * sessions of the processes that have died are over.
 *
 * @param empty the names of directories that may be left if they are empty.
 */
export function judgeNothingLeft(stage: Stage, directory: string, empty: readonly string[] = []): Promise<void> {
  return stage.spawn(
    'judge',
    async ({ client, pause }) => {
      await pause(stage.sessionTimeoutMs * 1.5);
      await client.sync();
      const left = (await childrenOf(client, directory)).filter((name) => !empty.includes(name));
      for (const name of empty) left.push(...(await childrenOf(client, joinPath(directory, name))));
      if (left.length > 0) stage.fail('NothingLeft', `${directory} still has ${left.join(', ')}`);
    },
    { unharmed: true },
  );
}

async function childrenOf(client: Client, directory: string): Promise<string[]> {
  return (await unless('NO_NODE', client.getChildren(directory)))?.children ?? [];
}
