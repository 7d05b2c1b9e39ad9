/** Plays three incidents with real processes, and reads the page as somebody on call does. */
import assert from 'node:assert/strict';
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import { freePorts } from '../harness/free-ports.ts';
import type { Setup } from './on-call-instance.ts';
import type { Visit } from './visit.ts';

const DAY_MS = 86_400_000;

/** The time after which an instance is killed, so that one which never starts fails the check. */
const LIFE_MS_MAX = 180_000;

/** The time in which an instance must register its job. A new job runs for no earlier time. */
const LEAD_MS = 3_000;

export interface Scene {
  readonly visit: Visit;
  /** The bundle of `on-call-instance.ts`. */
  readonly program: string;
  readonly folder: string;
  shoot(name: string): Promise<void>;
}

interface Running {
  readonly url: string;
  readonly child: ChildProcess;
  close(): Promise<unknown>;
}

/** The processes of one incident. */
class Instances implements Disposable {
  readonly #program: string;
  readonly #children: ChildProcess[] = [];

  constructor(program: string) {
    this.#program = program;
  }

  async start(setup: Setup): Promise<Running> {
    const child = fork(this.#program, [JSON.stringify(setup)], { execArgv: [], timeout: LIFE_MS_MAX, killSignal: 'SIGKILL' });
    this.#children.push(child);
    const exited = once(child, 'exit');
    const [url] = await Promise.race([once(child, 'message'), exited]);
    assert.equal(typeof url, 'string', `${setup.host} starts`);
    return { url, child, close: () => (child.send('close') ? exited : Promise.resolve()) };
  }

  [Symbol.dispose](): void {
    for (const child of this.#children) child.kill('SIGKILL');
  }
}

/** Replaces one of three instances in good order, and then kills two. */
export async function checkRolloutAndLostQuorum({ visit, program, folder, shoot }: Scene): Promise<void> {
  using instances = new Instances(program);
  const { page } = visit;
  const addresses = (await freePorts(4)).map((port) => `127.0.0.1:${port}`);
  const start = (number: number): Promise<Running> => {
    const [host, listen = ''] = [`shop-${number}`, addresses[number - 1]];
    const members = addresses.slice(0, Math.max(3, number));
    return instances.start({ host, where: { join: { name: 'shop', dataDir: join(folder, host), listen, members } } });
  };
  const card = (...texts: readonly string[]): Promise<Locator> =>
    visit.sees(page.getByRole('list', { name: 'Servers' }).getByRole('listitem'), ...texts);
  const warnings = page.getByRole('list', { name: 'Warnings' });

  const [old, second, third] = await Promise.all([start(1), start(2), start(3)]);
  await page.goto(second.url);
  await visit.verdict(/^1server failure can be tolerated/);
  await visit.sees(page.getByRole('heading', { level: 1 }), 'shop');
  await card('shop-2', 'This page comes from here');
  old.child.kill('SIGTERM');
  await card('shop-1', 'stopping');
  await visit.verdict(/^0server failures can be tolerated/);
  await shoot('rollout-stopping');
  const [fourth, guest] = [await start(4), await start(4)];
  await old.close();
  for (const { url } of [second, fourth]) {
    await page.goto(url);
    await card('shop-1', 'left');
    await visit.verdict(/^1server failure can be tolerated/);
    await warnings.waitFor({ state: 'detached' });
  }
  await shoot('rollout');

  for (const { child } of [second, third]) child.kill('SIGKILL');
  await visit.verdict('The ensemble is down');
  // The guest's dashboard has never seen a leader.
  for (const { url } of [guest, fourth]) {
    await page.goto(url);
    await visit.sees(warnings, /No quorum: .*shop-2, shop-3/);
    await card('shop-4', 'runs, has no leader', 'This page comes from here');
    for (const host of ['shop-2', 'shop-3']) await card(host, 'failed', 'ECONNREFUSED');
  }
  await shoot('lost-quorum');
}

/** A nightly job succeeds, fails and succeeds. In the fourth night the service is down. */
export async function checkMissedNight({ visit, program, folder, shoot }: Scene): Promise<void> {
  using instances = new Instances(program);
  const { page } = visit;
  const setup = { host: 'shop-1', where: `file:${join(folder, 'nightly')}` };
  // The nights lie ahead, because the server keeps the real time for its events.
  const missedMs = new Date(Date.now() + 4 * DAY_MS).setUTCHours(3, 0, 0, 0);
  for (const daysBefore of [3, 2, 1]) {
    const night = await instances.start({ ...setup, nowMs: missedMs - daysBefore * DAY_MS - LEAD_MS, fails: daysBefore === 2 });
    await night.close();
  }
  await page.goto((await instances.start({ ...setup, nowMs: missedMs + 5 * 3_600_000 })).url);
  const day = new Date(missedMs).toISOString().slice(0, 10);
  await visit.sees(
    page.getByRole('list', { name: 'Warnings' }),
    `"nightly report" did not run at ${day} 03:00:00 UTC`,
    'no instance was up',
  );
  await shoot('missed-night');
  await page.getByRole('link', { name: 'Show its history' }).click();
  await visit.row('skipped', 'no instance was up');
  const failure = await visit.row('failed', 'on shop-1', 'sent to <b>finance</b>', 'caused by Error: connect ECONNREFUSED');
  await shoot('missed-night-history');
  await failure.getByText('Stack').click();
  await failure.getByText(/at \S*sendReport/).waitFor();
  await visit.view('Jobs');
  await visit.row('nightly report', 'missed', 'succeeded');
  await shoot('missed-night-jobs');
}
