/** The steps that real clients take on a connector. */
import type { Client, WatchEvent } from '@quorate/client';
import { CreateMode, isZooKeeperError, OPEN_ACL_UNSAFE, Permission } from '@quorate/protocol';
import { age, BURST } from '../ensemble/ageing.js';
import { withoutLeftovers } from '../ensemble/leftovers.js';
import { overMagnitudes } from '../magnitudes.js';
import { randomBytes } from '../random-bytes.js';
import type { Trial } from '../trial.js';
import type { ConnectionSuiteWorld } from './connection-world.js';
import { DrivenClient } from './driven-client.js';

export const CLIENTS_RULE = 'clients keep their sessions, data and watches, through bursts and reconnections';

/** A name with characters of two and three bytes, and those that separate text. */
const NAME = 'grüße, "世界" | 100%';
const PATH = `/steps/${NAME}`;
/** The id of `user:password`. */
const DIGEST_ID = { scheme: 'digest', id: 'user:tpUq/4Pn5A64fVZyQ0gOJ8ZWqkY=' };
const RECONNECTIONS_MAX = 64;

export async function playClients(world: ConnectionSuiteWorld, trial: Trial): Promise<void> {
  const connect = async (): Promise<DrivenClient> => {
    const driven = new DrivenClient(world.connector, trial);
    await driven.connect();
    return driven;
  };
  trial.step('a client makes calls of each kind');
  const first = await connect();
  await first.settle(callEachKind(first.client, trial));
  trial.step('a client sends heartbeats');
  for (let i = 0; i < 3; i++) await first.nextExchange();
  trial.step('a connection grows old');
  await age(trial, () => first.settle(Promise.all(Array.from({ length: BURST }, () => first.client.exists('/none')))));
  trial.step('a burst of writes and events crosses the old connection');
  await first.settle(writeBurst(first.client, trial));
  await first.close();

  await withoutLeftovers(world, trial, async () => {
    trial.step('a session and its watches outlast a connection');
    const second = await connect();
    await missEvent(second, connect, trial);
    await overMagnitudes(trial, RECONNECTIONS_MAX, 'reconnections, each after the loss of the last reply', async (count) => {
      for (let i = 0; i < count; i++) await loseReply(second, trial);
    });
    await stopServer(second, world, trial);
    if (world.startAgain !== undefined) {
      trial.step('the server restarts');
      await trial.untilSettled(world.startAgain(), "the world's startAgain()");
      const third = await connect();
      trial.equal((await third.settle(third.client.getData('/steps'))).stat.version, BURST + 1, 'the version of a znode');
      await third.close();
    }
    trial.step('all clients have closed');
  });
}

async function callEachKind(client: Client, trial: Trial): Promise<void> {
  const data = randomBytes(trial.random, 300);
  await client.create('/steps');
  await client.createNull('/null');
  trial.equal((await client.getDataOrNull('/steps')).data, new Uint8Array(0), 'empty data');
  trial.equal((await client.getDataOrNull('/null')).data, null, 'null as data');
  trial.equal((await client.create(PATH, data, { mode: CreateMode.EPHEMERAL })).path, PATH, 'the path of a new znode');
  trial.equal((await client.getChildren('/steps')).children, [NAME], 'the children');
  const { ephemeralOwner, dataLength, czxid, mzxid } = (await client.getData(PATH)).stat;
  trial.equal(
    { ephemeralOwner, dataLength, mzxid },
    { ephemeralOwner: client.sessionId, dataLength: data.length, mzxid: czxid },
    'the Stat',
  );
  trial.equal(await client.getEphemerals(), [PATH], 'the ephemeral znodes');
  await client.addAuth('digest', 'user:password');
  await client.setACL(PATH, [{ perms: Permission.ALL, id: DIGEST_ID }]);
  trial.equal(await codeOf(client.setACL(PATH, OPEN_ACL_UNSAFE)), 'OK', 'a call that needs the login of addAuth');
  trial.equal((await client.getACL(PATH)).acl, OPEN_ACL_UNSAFE, 'the ACL');
  const update = [
    { op: 'setData', path: '/null', data, version: 0 },
    { op: 'check', path: PATH },
  ] as const;
  trial.equal((await client.multi(update))[0].stat.version, 1, 'the version after a multi');
  trial.equal((await client.getData('/null')).data, data, 'the data after a multi');
  trial.equal(await codeOf(client.multi(update)), 'BAD_VERSION', 'a multi with an old version');
  trial.equal(await codeOf(client.delete('/steps')), 'NOT_EMPTY', 'the deletion of a parent');
  trial.equal(await client.getAllChildrenNumber('/steps'), 1, 'the number of descendants');
  trial.equal((await client.multiRead([{ op: 'getData', path: PATH }])).length, 1, 'the number of results of a multiRead');
  await client.create('/container', data, { mode: CreateMode.CONTAINER });
  await (await client.addWatch('/steps', { recursive: true })).remove();
  await client.sync();
}

async function writeBurst(client: Client, trial: Trial): Promise<void> {
  let events = 0;
  const writes = Array.from({ length: BURST }, (_, version) => [
    client.exists('/steps', { watch: () => void events++ }),
    client.setData('/steps', randomBytes(trial.random, 1_000), { version }),
  ]);
  await Promise.all(writes.flat());
  await client.sync();
  trial.equal(events, BURST, 'the number of watch events');
}

async function missEvent(driven: DrivenClient, connect: () => Promise<DrivenClient>, trial: Trial): Promise<void> {
  const { client } = driven;
  const events: string[] = [];
  const watch = ({ type, path }: WatchEvent): void => void events.push(`${type} ${path}`);
  await driven.settle(client.create(PATH, NAME, { mode: CreateMode.EPHEMERAL }));
  for (const path of ['/steps', PATH]) await driven.settle(client.getData(path, { watch }));
  await driven.settle(client.addWatch('/null'));
  const other = await connect();
  driven.disconnect();
  await other.settle(other.client.setData('/steps', NAME));
  await other.close();
  await resume(driven, trial);
  await driven.settle(client.sync());
  trial.equal(events, ['NODE_DATA_CHANGED /steps'], 'the events after the reconnection');
}

async function loseReply(driven: DrivenClient, trial: Trial): Promise<void> {
  const { client } = driven;
  const lost = codeOf(client.exists('/steps', { retry: false }));
  driven.disconnect();
  await resume(driven, trial);
  const [, stat] = await driven.settle(Promise.all([lost, client.exists(PATH)]));
  trial.equal(stat?.ephemeralOwner, client.sessionId, 'the owner of an ephemeral znode');
}

async function resume(driven: DrivenClient, trial: Trial): Promise<void> {
  const code = await codeOf(driven.connect());
  trial.check(code === 'OK', `got ${code}: sessionId or passwd was changed on its way, or the server's session timeout has passed`);
}

async function stopServer(driven: DrivenClient, world: ConnectionSuiteWorld, trial: Trial): Promise<void> {
  const { client } = driven;
  trial.step('the server stops');
  driven.mayClose = true;
  await trial.untilSettled(world.stop(), "the world's stop()");
  await driven.until(() => client.state !== 'CONNECTED', 'onClose');
  await driven.nextExchange();
  await driven.close();
}

function codeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'OK',
    (error: unknown) => (isZooKeeperError(error) ? error.code : Promise.reject(error)),
  );
}
