/** The steps of a visitor, by the roles and names that a screen reader would announce. */
import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';

const TABS_MAX = 200;

export class Visit {
  readonly page: Page;

  constructor(page: Page) {
    this.page = page;
  }

  /** Opens a view, and waits for it. A busy browser may take the next input before that. */
  async view(name: string): Promise<void> {
    const link = this.page.getByRole('navigation').getByRole('link', { name });
    await link.click();
    await link.and(this.page.locator('[aria-current=page]')).waitFor();
  }

  press(name: string, within: Page | Locator = this.page): Promise<void> {
    return within.getByRole('button', { name, exact: true }).click();
  }

  /** Reaches an element by Tab alone. */
  async tabTo(target: Locator): Promise<void> {
    await target.waitFor();
    for (let presses = 0; (await target.and(this.page.locator(':focus')).count()) === 0; presses++) {
      assert.ok(presses < TABS_MAX, `the keyboard reaches ${target}`);
      await this.page.keyboard.press('Tab');
    }
  }

  /** Presses a button by the keyboard alone. */
  async key(name: string, within: Page | Locator = this.page): Promise<void> {
    await this.tabTo(within.getByRole('button', { name, exact: true }).first());
    await this.page.keyboard.press('Enter');
  }

  /** Replaces the text of a field by the keyboard alone. */
  async type(label: string, text: string): Promise<void> {
    await this.tabTo(this.page.getByLabel(label, { exact: true }));
    await this.page.keyboard.press('ControlOrMeta+A');
    await this.page.keyboard.insertText(text);
  }

  async goTo(path: string): Promise<void> {
    await this.view('Tree');
    // The tree may have been open at another znode. The change to the root overwrites the field.
    await this.page.getByRole('heading', { name: 'root', exact: true }).waitFor();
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
