/** The page of one queue, used by the keyboard alone. */
import { setTimeout as sleep } from 'node:timers/promises';
import { openCoordinator, type Queue } from '@quorate/service';
import type { Browser, Locator, Request } from 'playwright-core';
import { expect } from 'vitest';
import { until } from '../harness/until.ts';
import { ANYTHING } from './anything.ts';
import { atDesk, type Desk } from './desk.ts';
import { SILENT, test } from './fixtures.ts';

interface QueueDesk extends Desk {
  readonly queue: Queue<unknown>;
  /** Sets what the worker does from now on. At first it throws. */
  works(work: () => unknown): void;
  /** Adds tasks, and waits until they have failed. */
  fail(...ids: readonly (string | undefined)[]): Promise<string[]>;
  open(query?: string): Promise<unknown>;
  press(name: string, within?: Locator): Promise<void>;
}

function atQueue(browser: Browser, name: string, work: (desk: QueueDesk) => Promise<void>): Promise<void> {
  return atDesk(browser, name, async (desk) => {
    const { page } = desk.visit;
    await using coordinator = await openCoordinator(desk.ensemble, { logger: SILENT });
    const queue = await coordinator.queue('mails', ANYTHING);
    let task = (): unknown => Promise.reject(new Error('no paper'));
    queue.work(() => task(), { attempts: 1, concurrency: 100 });
    await work({
      ...desk,
      queue,
      works: (next) => (task = next),
      async fail(...ids) {
        const added = await Promise.all(ids.map((id) => queue.add(`${'x'.repeat(550)}END`, id === undefined ? {} : { id })));
        await until('the tasks have failed', () => queue.counts().then(({ waiting, running }) => waiting + running === 0));
        return added.map(({ id }) => id);
      },
      open: (query = '') => page.goto(`${desk.url}#queues?path=/quorate/queues/mails${query}`),
      press: (label, within) => desk.visit.key(label, within),
    });
  });
}

const idsUpTo = (count: number): string[] => Array.from({ length: count }, (_, at) => `t${at}`);

test.concurrent('"Remove all" removes those that were shown, and says if they were fewer', ({ browser }) =>
  atQueue(browser, 'queue-remove', async ({ visit, queue, fail, open, press, shoot }) => {
    await fail(...idsUpTo(1_030));
    await open();
    await visit.sees(visit.page.getByRole('heading'), 'Failed 1,030 tasks');
    await press('Remove all…');
    await queue.remove('t0');
    await fail('a', 'b', 'c');
    await press('Remove all', visit.dialog);
    await visit.sees(visit.page.locator('p:focus'), 'Removed 1,029 of 1,030 tasks. 1 had changed');
    expect((await queue.list('failed')).map(({ id }) => id)).toEqual(['a', 'b', 'c']);
    await visit.sees(visit.page.getByRole('heading'), 'Failed 3 tasks');
    await shoot('fewer');

    await press('Remove…', await visit.row(/^c/));
    await queue.retry('c');
    await fail();
    await press('Remove', visit.dialog);
    await visit.sees(visit.page.locator('p:focus'), 'Removed 0 of 1 task.');
    expect(await queue.find('c')).toMatchObject({ state: 'failed' });
  }));

test.concurrent('a found task is followed to its end, at a slow pace', ({ browser }) =>
  atQueue(browser, 'queue-follow', async ({ visit, works, fail, open, press, shoot }) => {
    const { page, dialog } = visit;
    const search = visit.region('Search');
    const [id = ''] = await fail(undefined);
    await open();
    await search.getByRole('textbox').fill(id);
    await press('Find');
    await visit.sees(search, 'a failed task', 'no paper');
    await page.reload();
    const questions: Request[] = [];
    page.on('request', (request) => request.url().includes('follow-task') && questions.push(request));

    works(() => Promise.reject(new Error('no ink')));
    await press('Retry…', search);
    await press('Retry', dialog);
    await dialog.waitFor({ state: 'detached' });
    await visit.sees(search, 'It has failed again.', 'no ink');
    await shoot('again');

    const run = Promise.withResolvers<void>();
    works(() => run.promise);
    await press('Retry…', search);
    await press('Retry', dialog);
    expect(await (await visit.sees(search, 'a running task')).innerText()).not.toMatch(/no ink|failed/);
    run.resolve();
    await visit.sees(search, 'the last one with this id has succeeded.');
    await visit.sees(page.locator('p:focus'), 'Retried 1 task.');
    const starts = questions.map((request) => request.timing().startTime);
    expect(starts.length).toBeGreaterThan(2);
    const early = starts.filter((start, at) => start - (starts[at - 1] ?? 0) < 1_900);
    expect(early.length, 'the page asks early only after its own two changes').toBeLessThanOrEqual(2);
    await shoot('succeeded');
  }));

test.concurrent('a found task that somebody else retries is followed, although as many have failed as before', ({ browser }) =>
  atQueue(browser, 'queue-swap', async ({ visit, queue, client, works, fail, open }) => {
    const search = visit.region('Search');
    const orders = async () => (await client.exists('/quorate/queues/mails/orders'))?.cversion;
    await fail('found');
    await open('&task=found');
    await visit.sees(visit.page.getByRole('heading'), 'Failed 1 task');
    await visit.sees(search, 'a failed task');
    await sleep(2_500);
    const before = await orders();
    await sleep(2_500);
    expect(await orders(), 'an idle queue is not asked again').toBe(before);
    let runs = 0;
    works(() => runs++ > 0 && Promise.reject(new Error('no ink')));
    await Promise.all([queue.retry('found'), fail('other')]);
    await expect.poll(() => search.innerText(), { timeout: 20_000 }).toContain('has succeeded');
  }));

test.concurrent('no success is claimed for a cancelled task, and the questions stop', ({ browser }) =>
  atQueue(browser, 'queue-cancel', async ({ visit, queue, open, press }) => {
    const { page } = visit;
    const search = visit.region('Search');
    await queue.pause();
    for (const id of ['ours', 'theirs', 'other']) await queue.add(1, { id });
    await open();
    await visit.sees(page.getByRole('heading'), 'Waiting 3 tasks');
    // A later summary would cause a question, which could overtake the answer to the cancel.
    const answered = Promise.withResolvers<void>();
    await page.route('**/api/queue?*', (route) => answered.promise.then(() => route.continue()));
    await open('&task=ours');
    await press('Cancel task…', search);
    await press('Cancel task', visit.dialog);
    await visit.sees(search, 'you have cancelled it.');
    answered.resolve();
    await open('&task=theirs');
    await visit.sees(search, 'a waiting task');
    await queue.cancel('theirs');
    await visit.sees(search, 'no record of its end');
    let questions = 0;
    page.on('request', (request) => request.url().includes('follow-task') && questions++);
    await press('Cancel task…', await visit.row('other'));
    await press('Cancel task', visit.dialog);
    await visit.dialog.waitFor({ state: 'detached' });
    await visit.sees(page.getByRole('main'), 'It has no task.');
    await press('Resume…');
    await press('Resume', visit.dialog);
    await visit.sees(page.locator('button:focus'), 'Pause…');
    await sleep(2_000);
    expect(questions).toBe(0);
  }));

test.concurrent('each task has a page, and its whole data', ({ browser }) =>
  atQueue(browser, 'queue-pages', async ({ visit, client, fail, open, press, shoot }) => {
    const { page } = visit;
    const orders = async () => (await client.exists('/quorate/queues/mails/orders'))?.cversion;
    await fail(...idsUpTo(31));
    await open();
    await visit.sees(page.getByRole('main'), '31 tasks, the newest first', 'page 1 of 2');
    const first = await page.locator('tbody .task > bdi').allInnerTexts();
    expect(await orders(), 'the first page costs no write').toBe(0);
    await press('Next');
    await visit.row(/^t0/);
    await visit.sees(page.locator('button:focus'), 'Next');
    await page.reload();
    await visit.row(/^t0/);
    expect([...first, ...(await page.locator('tbody .task > bdi').allInnerTexts())]).toEqual(idsUpTo(31).reverse());
    await press('Show all 555 characters');
    await visit.row('xEND"');
    await visit.sees(page.locator('button:focus'), 'Show less');
    await shoot('second');
    const before = await orders();
    await sleep(2_500);
    expect(await orders(), 'an idle queue is not asked again').toBe(before);
  }));

test.concurrent('an instance that cannot keep to what is shown is not asked to remove all', ({ browser }) =>
  atQueue(browser, 'queue-unchecked', async ({ visit, fail, open }) => {
    await visit.page.route('**/api/queue?*', async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), mark: undefined } }),
    );
    await fail('a', 'b');
    await open();
    await visit.sees(visit.page.getByRole('heading'), 'Failed 2 tasks');
    expect(await visit.page.getByRole('main').innerText()).toMatch(/2 tasks\s+To retry or remove all, upgrade the instance/);
    expect(await visit.page.getByRole('button', { name: 'all…' }).count()).toBe(0);
    await visit.page.unrouteAll({ behavior: 'ignoreErrors' });
  }));
