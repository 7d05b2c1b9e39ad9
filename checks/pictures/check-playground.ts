/** Uses the playground as a visitor would. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { copyAsTest } from './check-picture.ts';

export async function checkPlayground(page: Page, screenshot: string): Promise<void> {
  const click = (name: string, within: Page | Locator = page): Promise<void> => within.getByRole('button', { name, exact: true }).click();
  const cards = (role: string): Locator => page.locator(`[data-role=${role}]`);
  const output = (hasText: string): Promise<void> => page.getByRole('log').filter({ hasText }).waitFor();
  const type = async (line: string): Promise<void> => {
    await page.getByLabel('Command').fill(line);
    await page.keyboard.press('Enter');
  };

  await page.getByLabel('Ensemble size').selectOption('5 servers');
  await cards('follower').nth(3).waitFor();
  await type('create /greeting <b>hello</b>');
  await type('get -w /greeting');
  await output('Created /greeting');
  await page.getByTitle('/greeting').filter({ hasText: '<b>hello</b>' }).waitFor();
  await type('ls -x /');
  await output('there is no option -x');

  await click('Crash', cards('leader'));
  await cards('down').waitFor();
  await cards('follower').nth(2).waitFor();
  await cards('leader').waitFor();
  await type('set /greeting goodbye');
  await output('NodeDataChanged');

  await click('Stop time');
  await type('create -e /lock mine');
  await output('> create -e /lock');
  assert.equal(await page.getByTitle('/lock').count(), 0, 'nothing happens while time is stopped');
  const stoppedAt = await page.getByRole('timer').innerText();
  await click('Step');
  await page.getByRole('timer').filter({ hasNotText: stoppedAt }).waitFor();
  assert.equal(await page.getByTitle('/lock').count(), 0, 'a write takes more than one step');
  await page.getByLabel('Speed').selectOption('0.1×');
  await click('Run');
  await output('Created /lock');
  await page.getByTitle('/lock').waitFor();
  await page.screenshot({ path: screenshot });

  await page.getByLabel('Speed').selectOption('1×');
  await click('Cut', cards('follower').first());
  await click('Pause', cards('follower').last());
  await cards('leader').waitFor({ state: 'detached' });
  await click('Heal all');
  await cards('follower').nth(3).waitFor();
  await checkLink(page);
}

/** Takes the README's picture: the leader has crashed, and the next one commits a write. */
export async function showFailover(page: Page, { url, screenshot }: { url: string; screenshot: string }): Promise<void> {
  const schedule = [
    { atMs: 500, type: 'crash', server: 'leader' },
    { atMs: 2_000, type: 'command', line: 'create /config blue' },
  ];
  await page.goto(`${url}#servers=3&schedule=${JSON.stringify(schedule)}`);
  await page.getByRole('log').filter({ hasText: 'Created /config' }).waitFor();
  await page.getByTitle('/config').waitFor();
  await page.screenshot({ path: screenshot });
}

/** Checks that the address repeats the run to the tenth of a millisecond. */
async function checkLink(page: Page): Promise<void> {
  const elections = async (): Promise<string[]> => {
    await page.getByLabel('Filter').fill('leads epoch');
    await page.locator('.event').nth(2).waitFor();
    return (await page.locator('.event').allTextContents()).slice(0, 3);
  };
  const original = await elections();
  await page.reload();
  assert.deepEqual(await elections(), original);
  await page.getByTitle('/greeting').filter({ hasText: 'goodbye' }).waitFor();
  assert.match(await copyAsTest(page), /replay\(.*'crash'.*'partition'.*'pause'.*'heal'.*servers: 5/s);

  await page.evaluate('location.hash = "servers=8"');
  await page.getByRole('alert').filter({ hasText: 'servers must be 3 to 7, not 8' }).waitFor();
}
