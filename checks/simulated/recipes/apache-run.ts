/** Runs of the scenarios against Apache ZooKeeper, in real time. */
import { Client, type Connector } from '@quorate/client';
import { tcpConnector } from '@quorate/node';
import { isZooKeeperError, joinPath } from '@quorate/protocol';
import { runLive, type Scenario } from '@quorate/testkit';
import { startApache } from '../../harness/apache.ts';

/** The time during which there are faults, in milliseconds. */
const RUN_MS = 3_750;
/**
 * The session timeout, in milliseconds. It is longer than the least timeout that a server with
 * ticks of 50 ms gives, so that a busy machine does not end a session.
 */
const SESSION_TIMEOUT_MS = 900;
/** The number of lines of the record that a failure shows. */
const LINES_SHOWN = 60;

/** Runs each scenario once. Returns true if all of them hold. */
export async function playAgainstApache(scenarios: readonly Scenario[], seed: number): Promise<boolean> {
  const apache = await startApache(1);
  try {
    const connector = tcpConnector(`127.0.0.1:${apache.ports[0]}`);
    let failures = 0;
    for (const scenario of scenarios) {
      const startedAt = performance.now();
      const { violation, faults, sometimes, record } = await runLive(scenario, {
        seed,
        connector,
        runMs: RUN_MS,
        sessionTimeoutMs: SESSION_TIMEOUT_MS,
      });
      const seconds = ((performance.now() - startedAt) / 1000).toFixed(1);
      const seen = sometimes.map(([condition, count]) => `${condition} ${count}`).join(', ');
      console.log(`${scenario.name.padEnd(22)} ${violation === undefined ? 'holds' : 'FAILS'} | ${seconds} s, ${faults} faults | ${seen}`);
      if (violation !== undefined) {
        failures++;
        for (const line of record.slice(-LINES_SHOWN)) console.log(line);
        console.log(`${scenario.name}: ${violation.property}: ${violation.message}`);
      }
      await wipe(connector);
    }
    console.log(`${scenarios.length} scenarios against Apache ZooKeeper 3.8, ${failures} failed`);
    return failures === 0;
  } finally {
    await apache.close();
  }
}

/** Removes all znodes, so that the next scenario finds none. */
async function wipe(connector: Connector): Promise<void> {
  await using client = await Client.connect({ connector });
  const { children } = await client.getChildren('/');
  for (const name of children) if (name !== 'zookeeper') await remove(client, joinPath('/', name));
}

/** Removes a znode and everything below it. Sessions that end may remove some of it meanwhile. */
async function remove(client: Client, path: string): Promise<void> {
  try {
    const { children } = await client.getChildren(path);
    for (const name of children) await remove(client, joinPath(path, name));
    await client.delete(path);
  } catch (error) {
    if (!isZooKeeperError(error, 'NO_NODE')) throw error;
  }
}
