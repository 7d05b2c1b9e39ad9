/** Vitest's setup file, which writes the recording of each test as a line of JSON. */
import { appendFileSync } from 'node:fs';
import { beforeEach } from 'vitest';
import { beginRecording } from './probes.ts';
import type { Recorded } from './recording.ts';

export interface TestsOrder {
  readonly output: string;
  readonly focus: { readonly title: string; readonly index: number } | undefined;
}

export interface RecordedTest extends Recorded {
  readonly file: string;
  readonly title: string;
}

const { output, focus }: TestsOrder = JSON.parse(process.env['QUORATE_RECORD_TESTS'] as string);
const counts = new Map<string, number>();

beforeEach(({ task, onTestFinished }) => {
  // The cases of a table may share one name.
  const count = (counts.get(task.fullName) ?? 0) + 1;
  counts.set(task.fullName, count);
  const title = count === 1 ? task.fullName : `${task.fullName} (${count})`;
  const recording = beginRecording(focus?.title === title ? focus.index : undefined);
  onTestFinished(() => {
    const recorded: RecordedTest = { ...recording.end(task.result?.errors?.[0]?.message), file: task.file.name, title };
    appendFileSync(output, `${JSON.stringify(recorded)}\n`);
  });
});
