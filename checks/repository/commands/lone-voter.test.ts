/** Tests `quorate serve` for a server that lists no other voter, and may be a wiped member. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/node';
import { expect, onTestFinished, test } from 'vitest';
import { Command, Trio } from './command.ts';

const DYNAMIC = ['reconfigEnabled=true', 'standaloneEnabled=false'];
const SERVING = /serving as/;
const WAITS = /^no leader: this server is empty.*create the file .*initialize/m;

async function hasOrders(trio: Trio, sid: number): Promise<boolean> {
  await using client = await connect(trio.clientAddress(sid));
  return (await client.exists('/orders')) !== undefined;
}

/** Returns an ensemble with a znode, whose server 3 has stopped and lost its disk. */
async function wipedTrio(): Promise<Trio> {
  const trio = await Trio.make(...DYNAMIC);
  await trio.serve();
  await using client = await connect(trio.clientAddress(1));
  await client.create('/orders');
  await client.close();
  await trio.stop(3);
  trio.empty(3);
  return trio;
}

function serve(...args: readonly string[]): Command {
  const command = new Command('serve', ...args);
  onTestFinished(async () => void (await command.stop()));
  return command;
}

function initialize(trio: Trio, sid: number): void {
  writeFileSync(join(trio.dataDir(sid), 'initialize'), '');
}

test.each([[[]], [['--create']], [['--import']]])('a wiped member joins the leader that calls it, with %j', async (args) => {
  await using trio = await wipedTrio();
  const joining = trio.start(3, args, [3]);
  await joining.says(SERVING);
  expect(await hasOrders(trio, 3)).toBe(true);
  expect(joining.text).toMatch(/server 3, waiting: .*listens for an ensemble/);
});

test('without an order it founds nothing and says so, and initialize founds an ensemble that no call stops', async () => {
  await using trio = await wipedTrio();
  await trio.stop(1, 2);
  const waiting = trio.start(3, [], [3]);
  expect((await waiting.says(new RegExp(`${WAITS.source}|${SERVING.source}`, 'm')))[0]).toMatch(WAITS);
  await trio.stop(3);
  initialize(trio, 3);
  await trio.start(3, [], [3]).says(SERVING);
  await trio.stop(3);
  const founder = trio.start(3, [], [3]);
  await founder.says(SERVING);
  for (const sid of [1, 2]) trio.start(sid);
  await founder.says(/another ensemble that lists this server/);
  expect(founder.text).not.toContain('takes no more writes');
  expect(await hasOrders(trio, 3)).toBe(false);
});

test('one that has founded by --create stops when it is called, until it is emptied or gets initialize', async () => {
  await using trio = await wipedTrio();
  await trio.stop(1, 2);
  const founder = trio.start(3, ['--create', '--min-fencing-token', '3000000000000000'], [3]);
  await founder.says(SERVING);
  for (const sid of [1, 2]) trio.start(sid);
  await founder.says(/another ensemble that lists this server/);
  await expect.poll(() => founder.text, { timeout: 10_000 }).toContain('takes no more writes');
  await trio.stop(1, 2, 3);
  await expect(trio.start(3, ['--create'], [3]).says(SERVING)).rejects.toThrow(/takes no more writes.*only myid.*initialize/);
  initialize(trio, 3);
  await trio.start(3, [], [3]).says(SERVING);
  await trio.stop(3);
  trio.empty(3);
  for (const sid of [1, 2]) trio.start(sid);
  await trio.start(3, ['--create'], [3]).says(SERVING);
  expect(await hasOrders(trio, 3)).toBe(true);
});

test.each([
  ['zoo.cfg.dynamic', /before it founds one/],
  ['zoo.cfg.dynamic.100000000', /Only to found a new ensemble/],
])('a dynamicConfigFile is an order, unless Apache has written it: %s', async (name, text) => {
  await using trio = await Trio.make(...DYNAMIC);
  const dynamic = join(trio.root, name);
  writeFileSync(dynamic, /^server\.1=.*/m.exec(readFileSync(trio.zooCfg(1), 'utf8'))?.[0] ?? '');
  const file = trio.zooCfg(1, []);
  appendFileSync(file, `\ndynamicConfigFile=${dynamic.replaceAll('\\', '/')}`);
  const server = serve(file);
  expect((await server.says(/waiting: .*/))[0]).toMatch(text);
  await server.stop();
});

test('an only voter with an observer needs an order too', async () => {
  await using trio = await Trio.make();
  const file = trio.zooCfg(1, [1, 2]);
  writeFileSync(file, readFileSync(file, 'utf8').replace(/^server\.2=.*/m, '$&:observer'));
  await expect(serve(file).says(SERVING)).rejects.toThrow(/it is empty.*initialize/);
  initialize(trio, 1);
  const founder = serve(file);
  await founder.says(SERVING);
  await founder.stop();
});
