/** Znodes that a process keeps. */
import type { Client } from '@quorate/client';
import { decodeUtf8, isZooKeeperError } from '@quorate/protocol/internal';
import { PersistentNode } from '@quorate/recipes';
import type { Scenario, Stage } from '../../scenario/scenario.js';
import { chance, millis } from '../../world/random-streams.js';

export const persistentNodeScenario: Scenario = { name: 'persistent-node', play: playPersistentNode };

const PATH = '/nodes/a';

/**
 * One process keeps a znode and changes its data, and another one removes the znode now and then.
 * In the end the znode exists, with the newest data.
 */
async function playPersistentNode(stage: Stage): Promise<void> {
  const keeping = stage.spawn('keeper', async (actor) => {
    const { id, random, finishSignal, pause } = actor;
    await using node = new PersistentNode(() => actor.connect(), PATH, id).start();
    let data = id;
    for (let i = 0; !finishSignal.aborted; i++) {
      await pause(millis(random, 0, stage.sessionTimeoutMs / 2), finishSignal);
      if (chance(random, 300)) continue;
      data = `${id} ${i}`;
      await node.setData(data);
    }
    await node.created();
    await pause(stage.sessionTimeoutMs * 2);
    await node.created();
    await pause(stage.sessionTimeoutMs / 4);
    const found = await readOrNothing(stage, actor.client);
    if (found !== data) stage.fail('KeptWithItsData', `${PATH} has ${found} in the end, and must have ${data}`);
    await node.close();
    await new PersistentNode(actor.client, PATH).start().close();
    // If a connection was lost, the removal goes on in the background, or waits for the expiry.
    if ((await readOrNothing(stage, actor.client)) !== undefined) await pause(stage.sessionTimeoutMs * 2);
    if ((await readOrNothing(stage, actor.client)) !== undefined) stage.fail('NothingLeft', `${PATH} is there after close`);
  });
  const removing = stage.spawn('remover', async ({ client, random, finishSignal, pause }) => {
    while (!finishSignal.aborted) {
      await pause(millis(random, 0, stage.sessionTimeoutMs), finishSignal);
      const outcome = await client.delete(PATH).then(
        () => 'removed by somebody else',
        (error) => {
          if (!isZooKeeperError(error, 'NO_NODE') && !isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
          return 'not there to be removed';
        },
      );
      stage.seen(outcome);
    }
  });
  await Promise.all([keeping, removing]);
}

async function readOrNothing(stage: Stage, client: Client): Promise<string | undefined> {
  for (;;) {
    try {
      await client.sync();
      return decodeUtf8((await client.getData(PATH)).data);
    } catch (error) {
      if (isZooKeeperError(error, 'NO_NODE')) return undefined;
      if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
      stage.seen('read again');
    }
  }
}
