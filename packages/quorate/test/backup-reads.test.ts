/** The virtual znodes from which a client reads a backup. */
import { BACKUP_PATH, BACKUP_SILENCE_MS_MAX, BACKUPS_MAX, Database } from '@quorate/server/internal';
import { expect, onTestFinished, test } from 'vitest';
import { type Client, CreateMode, Ensemble, Permission, VirtualClock } from '../src/index.js';
import { settle } from './virtual-time.js';

const ANYONE = { scheme: 'world', id: 'anyone' };

async function started() {
  const clock = new VirtualClock();
  const drive = <T>(work: Promise<T>): Promise<T> => settle(clock, work, 600_000);
  const ensemble = await drive(Ensemble.start({ servers: 1, clock }));
  onTestFinished(() => drive(ensemble.close()));
  return { clock, drive, connect: () => drive(ensemble.connect()) };
}

const begin = async (client: Client) => JSON.parse(String((await client.getData(BACKUP_PATH, { retry: false })).data)).zxid;

async function piecesOf(client: Client): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  while (pieces.at(-1)?.length !== 0) pieces.push((await client.getData(`${BACKUP_PATH}/${pieces.length}`)).data);
  return Buffer.concat(pieces);
}

test('a backup is exact at its beginning, and names only the sessions that ephemerals name', async () => {
  const { drive, connect } = await started();
  const [reader, owner, other] = [await connect(), await connect(), await connect()];
  await drive(owner.create('/held', 'before', { mode: CreateMode.EPHEMERAL }));
  const zxid = await drive(begin(reader));
  await drive(owner.create('/later'));
  await expect(drive(piecesOf(other))).rejects.toMatchObject({ code: 'NO_NODE' });
  const bytes = await drive(piecesOf(reader));
  const { tree, sessions } = Database.deserialize(bytes, zxid);
  expect([tree.find('/held') !== undefined, tree.find('/later')]).toEqual([true, undefined]);
  expect([...sessions.entries()].map(([id]) => id)).toEqual([owner.sessionId]);
  expect(Buffer.from(bytes).toString('hex')).not.toContain(BigInt.asUintN(64, other.sessionId).toString(16));
});

test.each([
  ['data', [{ perms: Permission.ALL & ~Permission.READ, id: ANYONE }]],
  ['the hash of a password', [{ perms: Permission.READ, id: ANYONE }]],
])('a client from which an ACL hides %s gets none, although it is local', async (_, acl) => {
  const { drive, connect } = await started();
  const [owner, stranger] = [await connect(), await connect()];
  await drive(owner.addAuth('digest', 'ann:secret'));
  await drive(owner.create('/mine', '', { acl: [...acl, { perms: Permission.ALL, id: { scheme: 'auth', id: '' } }] }));
  await expect(drive(begin(stranger))).rejects.toMatchObject({ code: 'NO_AUTH' });
  expect(await drive(begin(owner))).toBeGreaterThan(0);
  await drive(owner.delete('/mine'));
  expect(await drive(begin(stranger))).toBeGreaterThan(0);
});

test('backups are limited, and one ends with its connection or by silence', async () => {
  const { clock, drive, connect } = await started();
  const [first, last] = [await connect(), await connect()];
  await drive(begin(first));
  for (let more = 1; more < BACKUPS_MAX; more++) await drive(begin(await connect()));
  await expect(drive(begin(last))).rejects.toMatchObject({ code: 'THROTTLED_OP' });
  await drive(first.close());
  await drive(begin(last));
  await drive(new Promise<void>((resolve) => clock.setTimer(2 * BACKUP_SILENCE_MS_MAX, resolve)));
  await expect(drive(piecesOf(last))).rejects.toMatchObject({ code: 'NO_NODE' });
});
