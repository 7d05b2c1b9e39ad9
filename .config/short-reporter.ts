import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node';

/** The number of files between two lines of progress in a log. A terminal has a live summary. */
const FILES_PER_LINE = 25;

/** Vitest's default reporter, which in a run of many files lists only those that fail. */
export class ShortReporter extends DefaultReporter {
  #files = 0;
  #ended = 0;

  override onTestRunStart(specifications: readonly TestSpecification[]): void {
    super.onTestRunStart(specifications);
    this.#files = specifications.length;
    this.#ended = 0;
  }

  protected override printTestModule(file: TestModule): void {
    if (this.#files < FILES_PER_LINE || file.state() === 'failed') super.printTestModule(file);
    this.#ended++;
    if (!this.isTTY && this.#ended % FILES_PER_LINE === 0) this.log(` ${this.#ended} of ${this.#files} files`);
  }
}
