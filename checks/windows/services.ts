/** Three instances of a service, which are killed one after the other. */
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '../harness/free-ports.ts';
import { until } from '../harness/until.ts';
import type { Program, Wine } from './wine.ts';

interface Instance {
  readonly name: string;
  readonly where: unknown;
  readonly program: Program;
}

export async function tryFile(wine: Wine, isShort: boolean): Promise<string> {
  const service = new Service(wine, 'file', ['file:./shared', 'file:.\\shared', `file:${wine.pathOf('shared')}`]);
  const kills = isShort ? 2 : 20;
  await service.progress();
  for (let kill = 0; kill < kills; kill++) await service.replace(kill % 2 === 0 ? service.host : 0);
  await wine.quorate('shell', 'file:shared', 'create', '/colour', 'blue');
  await wine.quorate('backup', wine.pathOf('shared'), 'shared.backup');
  if (!isShort) await wine.quorate('doctor', 'file:shared');
  const seen = await service.finish();
  assert(existsSync(join(wine.project, 'shared/.gitignore')), 'the directory is kept out of Git');
  assert.doesNotMatch(await wine.quorate('restore', 'shared.backup', 'file:restored'), /chown/);
  assert.equal(await wine.quorate('shell', wine.pathOf('restored'), 'get', '/colour'), 'blue');
  return `${kills} kills, at least half of them of the host; ${seen}; a backup under load is restored`;
}

export async function tryHolders(wine: Wine): Promise<string> {
  assert.equal(await wine.run(['holders.mjs']), 'host\nthread\nkill\nblocked');
  return 'under node:cluster, an exit and the end of a thread free a lock, and a blocked event loop does not';
}

export async function tryJoin(wine: Wine): Promise<string> {
  const members = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const places = members.map((listen, index) => ({ join: { name: 'shop', dataDir: `instance-${index}`, listen, members } }));
  const service = new Service(wine, 'join', places);
  const kills = members.length;
  await service.progress();
  for (let kill = 0; kill < kills; kill++) await service.replace(0);
  await wine.quorate('shell', '.\\instance-0', 'create', '/colour', 'green');
  await wine.quorate('backup', members[0] as string, 'shop.backup', '--name', 'shop');
  await wine.quorate('restore', 'shop.backup', wine.pathOf('instance-3'), '--name', 'shop');
  return `${kills} kills; ${await service.finish()}`;
}

class Service {
  readonly #wine: Wine;
  readonly #log: string;
  #starts = 0;
  /** The living instances, the oldest first. */
  readonly #instances: Instance[];

  constructor(wine: Wine, log: string, places: readonly unknown[]) {
    this.#wine = wine;
    this.#log = log;
    this.#instances = places.map((where) => this.#start(where));
  }

  /** The index of the instance that runs the server. */
  get host(): number {
    const last = this.#events('logs').findLast(({ value }) => value === 'this process runs the server');
    const index = this.#instances.findIndex(({ name }) => name === last?.name);
    assert(index >= 0, 'a living instance is the host');
    return index;
  }

  async replace(index: number): Promise<void> {
    const [{ program, where }] = this.#instances.splice(index, 1) as [Instance];
    await program.kill();
    this.#instances.push(this.#start(where));
    await this.progress();
  }

  /** Waits until every instance has had another turn. */
  async progress(): Promise<void> {
    const before = this.#events('leaves').length;
    for (const { name } of this.#instances)
      await until(`${name} has held the lock`, () => this.#events('leaves').findLastIndex((event) => event.name === name) >= before);
  }

  /** Checks the whole history, and ends the instances. */
  async finish(): Promise<string> {
    const added = this.#events('added');
    assert(added.length > 0, 'tasks were added');
    await until('every added task has run', () => {
      const ran = new Set(this.#events('ran').map(({ value }) => value));
      return added.every(({ value }) => ran.has(value));
    });
    await Promise.all(this.#instances.map(({ program }) => program.kill()));
    let token = -1n;
    for (const { name, verb, value } of this.#events('enters|leaves')) {
      if (verb === 'enters') assert(BigInt(value) > token, `the token ${value} of ${name} exceeds the last`);
      else assert.equal(BigInt(value), token, `nobody has entered while ${name} held the lock`);
      token = BigInt(value);
    }
    return `all ${added.length} tasks ran, and ${this.#events('enters').length} holds never overlapped`;
  }

  #start(where: unknown): Instance {
    const name = `p${++this.#starts}`;
    return { name, where, program: this.#wine.start(['service.mjs', name, JSON.stringify(where)], this.#log) };
  }

  #events(verbs: string): { name: string; verb: string; value: string }[] {
    const lines = (this.#instances[0] as Instance).program.output().matchAll(new RegExp(`^(p\\d+) (${verbs}) (.*)$`, 'gm'));
    return Array.from(lines, ([, name = '', verb = '', value = '']) => ({ name, verb, value }));
  }
}
