import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { STEP_TIMEOUT_MS } from '../harness/browser.ts';

/** Only the running script gives this switch its title. */
const MANUAL_IS_READY = '[role=switch][title^=Switch]';

/** One tab on the site. It notes errors, requests that leave the site, and pages that overflow. */
export class Reader {
  readonly page: Page;
  readonly problems: string[] = [];
  readonly #url: string;
  readonly #screenshots: string | undefined;

  constructor(page: Page, { url, screenshots }: { url: string; screenshots: string | undefined }) {
    this.page = page;
    this.#url = url;
    this.#screenshots = screenshots;
    page.setDefaultTimeout(STEP_TIMEOUT_MS);
    page.on('pageerror', (error) => this.note(String(error)));
    page.on('console', (message) => {
      if (message.type() === 'error') this.note(`${message.text()} (${message.location().url})`);
    });
    page.on('request', (request) => {
      if (!request.url().startsWith(url)) this.note(`a request leaves the site: ${request.url()}`);
    });
  }

  /** The address of the current page, without the base path and the anchor. */
  get route(): string {
    return this.page
      .url()
      .slice(this.#url.length - 1)
      .replace(/#.*/, '');
  }

  note(problem: string): void {
    console.error(`${this.route}: ${problem}`);
    this.problems.push(problem);
  }

  /** Loads a page, and waits for an element that shows that it answers clicks. */
  async open(route: string, sign = MANUAL_IS_READY): Promise<void> {
    await this.page.goto(this.#url + route.slice(1));
    await this.page.locator(sign).first().waitFor({ state: 'attached' });
    await this.#checkWidth();
  }

  /** Searches, and follows the first result. */
  async search(words: string): Promise<void> {
    const { page } = this;
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill(words);
    const first = page.locator('.result').first();
    await first.locator('mark').first().waitFor({ state: 'attached' });
    await this.look(`search-${words.replaceAll(' ', '-')}`);
    const target = new URL((await first.getAttribute('href')) ?? '', this.#url);
    await first.click();
    await page.waitForURL(target.href);
    await page.locator(`main [id="${target.hash.slice(1)}"]`).waitFor();
    await this.#checkWidth();
  }

  /** Checks the width of the page, and takes a screenshot if those are wanted. */
  async look(name: string): Promise<void> {
    await this.#checkWidth();
    if (this.#screenshots) await this.page.screenshot({ path: join(this.#screenshots, `${name}.png`) });
  }

  async #checkWidth(): Promise<void> {
    const excess = await this.page.evaluate<number>('document.documentElement.scrollWidth - innerWidth');
    if (excess > 0) this.note(`the page is ${excess} pixels wider than a screen of ${this.page.viewportSize()?.width}`);
  }
}
