/** Uses a picture as a reader would. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { MARKUP } from './markup-record.ts';

export async function checkEarlyCommit(page: Page, screenshot: string): Promise<void> {
  const click = (name: string): Promise<void> => page.getByRole('button', { name }).click();
  const height = async (): Promise<number> => (await page.locator('svg').boundingBox())?.height ?? 0;
  await page.locator('.violation').waitFor();
  await page.screenshot({ path: screenshot });
  assert.match(await page.locator('header').innerText(), /2 of 5 disks; a majority is 3/);
  assert.equal(await page.getByText('✓ on disk').count(), 2);
  assert.equal(await page.getByText('✗ not on disk').count(), 3);
  assert.equal(await page.locator('.arrow.stored:not(.pending)').count(), 1, 'one ACK has reached the leader');

  const path = (await page.getByLabel('Cursor').innerText()).split(' ').at(-1) ?? '';
  const znode = page.getByTitle(path, { exact: true });
  assert.equal(await znode.count(), 1, 'the znode exists after the commit');
  await click('Previous event');
  await page.keyboard.press('ArrowUp');
  assert.equal(await znode.count(), 0, 'the znode does not exist before the commit');

  const focused = await height();
  await click('Only the violation');
  const whole = await height();
  assert.ok(whole > 2 * focused, 'the whole run has more rows');
  await click('Zoom out');
  assert.ok((await height()) < whole, 'zooming out shrinks the diagram');
  await page.getByLabel('Filter').fill('leads epoch');
  assert.match((await page.locator('.event').allTextContents()).join('\n'), /^(.*leads epoch \d+\n?)+$/);
  await click('Roles');
  assert.equal(await page.locator('.event').count(), 0);
  assert.match(await copyAsTest(page), /simulate\(\{ seed: \d+, servers: 5/);
}

export async function checkMarkupStaysText(page: Page): Promise<void> {
  assert.equal(await copyAsTest(page), MARKUP);
  for (const part of ['h1', 'header pre', '.head', '.event', '.span', '.violation', 'aside ul', 'dialog'])
    assert.ok((await page.locator(part).textContent())?.includes(MARKUP), `${part} shows the text`);
  assert.equal(await page.locator('img').count(), 0);
}

/** Clicks "Copy as test" and returns the content of the clipboard. */
export async function copyAsTest(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Copy as test' }).click();
  await page.getByText('Copied to the clipboard').waitFor();
  return page.evaluate('navigator.clipboard.readText()');
}
