/**
 * A Java program with Curator, a Python program with kazoo and this process share the same recipes.
 * Each logs to one journal when it acquires and releases, and the journal must show no conflicting
 * holders. All programs must also finish, which shows that there is no deadlock.
 */
import { spawn } from 'node:child_process';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Barrier, type Client, LeaderLatch, LeaderSelector, Lock, Queue, ReadWriteLock, Semaphore } from 'quorate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { CURATOR_JARS } from '../../../harness/curator.ts';
import { ServedEnsemble } from '../served-ensemble.ts';

const ROUNDS = 20;
const PERMITS = 2;
const MAKERS = ['curator', 'kazoo', 'quorate'];
const TIMEOUT_MS = 120_000;

interface Line {
  readonly maker: string;
  readonly recipe: string;
  readonly what: string;
}

let folder: string;
let journal: string;
let lines: readonly Line[];

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'shared-recipes-'));
  journal = join(folder, 'journal.txt');
  writeFileSync(journal, '');
  const served = await ServedEnsemble.start();
  const args = [served.connectString, journal, String(ROUNDS)];
  const client = await served.ensemble.connect();
  await new Barrier(client, '/barrier').set();
  await Promise.all([
    run('java', ['-cp', CURATOR_JARS.join(':'), join(import.meta.dirname, 'Participant.java'), ...args]),
    run('/usr/bin/python3', [join(import.meta.dirname, 'participant.py'), ...args]),
    takePart(client),
  ]);
  await served.stop();
  lines = read();
}, TIMEOUT_MS);

afterAll(() => rmSync(folder, { recursive: true, force: true }));

function read(): Line[] {
  const text = readFileSync(journal, 'utf8').trim();
  return text.split('\n').map((line) => {
    const [maker = '', recipe = '', ...what] = line.split(' ');
    return { maker, recipe, what: what.join(' ') };
  });
}

/** Resolves when a program has exited with status 0. */
function run(program: string, args: readonly string[]): Promise<void> {
  const child = spawn(program, args, { stdio: ['ignore', 'inherit', 'pipe'], timeout: TIMEOUT_MS });
  let errors = '';
  child.stderr.on('data', (chunk: Buffer) => {
    errors += chunk.toString();
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code) => (code === 0 ? resolve() : reject(new Error(`${program} has ended with ${code}: ${errors}`))));
  });
}

function note(recipe: string, what: string): void {
  appendFileSync(journal, `quorate ${recipe} ${what}\n`);
}

/** Waits until all three programs reach a recipe, so that they contend for it. */
async function meet(recipe: string): Promise<void> {
  note(recipe, 'begins');
  while (read().filter((line) => line.recipe === recipe && line.what === 'begins').length < MAKERS.length) await pause(5);
}

async function hold(recipe: string, how: string): Promise<void> {
  note(recipe, `in ${how}`);
  await pause(Math.random() * 10);
  note(recipe, `out ${how}`);
}

/** Runs the same steps as the other two programs. */
async function takePart(client: Client): Promise<void> {
  const lock = new Lock(client, '/lock');
  const readWrite = new ReadWriteLock(client, '/read-write');
  const semaphore = new Semaphore(client, '/semaphore', { permits: PERMITS });
  const play = async (recipe: string, task: () => Promise<void>): Promise<void> => {
    await meet(recipe);
    for (let round = 0; round < ROUNDS; round++) await task();
  };
  await play('lock', () => lock.run(() => hold('lock', 'write')));
  await play('read-write', () => {
    const side = Math.random() < 0.5 ? 'read' : 'write';
    return readWrite[side].run(() => hold('read-write', side));
  });
  await play('semaphore', () => semaphore.run(() => hold('semaphore', 'permit')));
  const lead = (): Promise<void> => hold('selector', 'write');
  await play('selector', () => new LeaderSelector(client, '/selector', lead, { id: 'quorate', requeue: false }).start().ended());
  await play('latch', async () => {
    await using latch = new LeaderLatch(client, '/latch', { id: 'quorate' }).start();
    await latch.leadership();
    await hold('latch', 'write');
  });
  note('barrier', 'removed');
  await new Barrier(client, '/barrier').remove();
  const queue = new Queue(client, '/queue', { sharesItems: true });
  for (let round = 0; round < ROUNDS; round++) {
    note('queue', `put quorate-${round}`);
    await queue.put(`quorate-${round}`);
    note('queue', `took ${new TextDecoder().decode(await queue.take())}`);
  }
}

describe('shared with Curator and kazoo', () => {
  it.each(['lock', 'read-write', 'semaphore', 'selector', 'latch'])('%s: never has more holders than allowed', (recipe) => {
    const held: Line[] = [];
    let together = 0;
    for (const line of lines.filter((one) => one.recipe === recipe && one.what !== 'begins')) {
      const [step, how] = line.what.split(' ') as [string, string];
      if (step === 'out') {
        held.splice(
          held.findIndex(({ maker }) => maker === line.maker),
          1,
        );
        continue;
      }
      const others = held.filter(({ what }) => how === 'write' || what === 'in write');
      expect({ line, others }).toEqual({ line, others: [] });
      held.push(line);
      together = Math.max(together, held.length);
    }
    expect(held).toEqual([]);
    expect(together).toBeLessThanOrEqual(recipe === 'semaphore' ? PERMITS : MAKERS.length);
    for (const maker of MAKERS) expect(lines.filter((line) => line.maker === maker && line.recipe === recipe)).toHaveLength(1 + 2 * ROUNDS);
  });

  it('barrier: nobody passes before it is removed', () => {
    const steps = lines.filter(({ recipe }) => recipe === 'barrier').map(({ what }) => what);
    expect(steps).toEqual(['removed', 'passed', 'passed']);
  });

  it('queue: each item is taken once, after it was put', () => {
    const items = new Set<string>();
    for (const { what } of lines.filter(({ recipe }) => recipe === 'queue')) {
      const [step, item] = what.split(' ') as [string, string];
      expect([what, items.has(item)]).toEqual([what, step === 'took']);
      if (step === 'took') items.delete(item);
      else items.add(item);
    }
    expect(items.size).toBe(0);
  });
});
