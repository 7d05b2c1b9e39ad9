/** The steps of a visitor, by the roles and names that a screen reader would announce. */
import type { Locator, Page } from 'playwright-core';

export class Visit {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  view(name: string): Promise<void> {
    return this.page.getByRole('navigation').getByRole('link', { name }).click();
  }

  press(name: string, within: Page | Locator = this.page): Promise<void> {
    return within.getByRole('button', { name, exact: true }).click();
  }

  async goTo(path: string): Promise<void> {
    await this.view('Tree');
    await this.page.getByLabel('Path', { exact: true }).fill(path);
    await this.page.keyboard.press('Enter');
  }

  region(name: string): Locator {
    return this.page.getByRole('region', { name, exact: true });
  }

  get dialog(): Locator {
    return this.page.getByRole('dialog');
  }

  /** Waits until an element has all of these texts, and returns it. */
  async sees(where: Locator, ...texts: readonly (string | RegExp)[]): Promise<Locator> {
    const found = texts.reduce((locator, hasText) => locator.filter({ hasText }), where).first();
    await found.waitFor();
    return found;
  }

  row(...texts: readonly (string | RegExp)[]): Promise<Locator> {
    return this.sees(this.page.getByRole('row'), ...texts);
  }

  verdict(text: string | RegExp): Promise<Locator> {
    return this.sees(this.region('Verdict'), text);
  }
}
