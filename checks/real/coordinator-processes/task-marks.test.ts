/** The verdict on repeated runs, for made-up marks. */
import { expect, test } from 'vitest';
import { type Fault, judgeRuns, type Mark } from './task-marks.ts';

/** Judges words like `start:0@1`, for task 0 in process 1, and `kill@1`. Each takes a second. */
function judge(script: string): unknown {
  const [marks, faults]: [Mark[], Fault[]] = [[], []];
  for (const [index, word] of script.split(' ').entries()) {
    const [what = '', pid] = word.split('@');
    const [type, task] = what.split(':') as [Mark['type'] | 'kill', string];
    const moment = { pid: Number(pid), atMs: 1_000 * index };
    const token = type === 'start' ? index : (marks.findLast((mark) => mark.task === Number(task))?.token ?? 0);
    if (type === 'kill') faults.push({ ...moment, isKill: true });
    else marks.push({ ...moment, type, task: Number(task), key: undefined, token });
  }
  return judgeRuns(marks, new Set(marks.map(({ task }) => task)).size, faults);
}

test.each([
  ['start:0@1 kill@1 start:0@2 end:0@2', { killed: 1, aborted: 0 }],
  ['start:0@1 end:0@1 start:1@1 end:1@1 kill@1 start:1@2 end:1@2', { killed: 1, aborted: 0 }],
  ['start:0@1 kill@3 aborted:0@1 start:0@2 end:0@2', { killed: 0, aborted: 1 }],
])('"%s" is excused', (script, expected) => {
  expect(judge(script)).toEqual(expected);
});

test.each([
  ['start:0@1 kill@3 start:0@2 end:0@2', /no kill has met it/],
  ['start:0@1 end:0@1 start:0@2 end:0@2 kill@1', /before process 1 was killed/],
  ['start:0@1 end:0@1 start:1@1 end:1@1 kill@1 start:0@2 end:0@2', /process 1 was done with it/],
  ['start:0@1 aborted:0@1 start:0@2 end:0@2 kill@1', /no process had ended/],
])('"%s" is not', (script, message) => {
  expect(() => judge(script)).toThrow(message);
});
