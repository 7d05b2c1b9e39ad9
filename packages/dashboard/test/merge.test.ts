import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DEPTH_MAX } from '../browser/page/json-text.js';
import { merge } from '../browser/page/merge.js';

test('changes of different fields are both kept, in any layout', async () => {
  const value = fc.option(fc.jsonValue({ maxDepth: 2 }), { nil: undefined });
  const fields = fc.dictionary(fc.string(), fc.tuple(value, value, fc.constantFrom('mine', 'theirs', 'both', 'nobody')));
  const property = fc.property(fields, fc.nat(4), (drawn, indent) => {
    const changedBy = (...who: string[]): string => {
      const entries = Object.entries(drawn).map(([key, [old, changed, by]]) => [key, who.includes(by) ? changed : old]);
      return JSON.stringify({ top: Object.fromEntries(entries) }, null, indent);
    };
    const { text, clashes } = merge(changedBy(), changedBy('mine', 'both'), changedBy('theirs', 'both'));
    expect([JSON.parse(text), clashes]).toEqual([JSON.parse(changedBy('mine', 'theirs', 'both')), []]);
  });
  await fc.assert(property, { numRuns: 500 });
});

test('changes of different lines are both kept', async () => {
  const fate = fc.constantFrom('mine', 'theirs', 'nobody');
  const property = fc.property(fc.array(fc.tuple(fate, fc.nat(2))), (lines) => {
    const changedBy = (...who: string[]): string =>
      ['# no JSON', ...lines.flatMap(([by, count], at) => (who.includes(by) ? Array(count).fill(`${by} ${at}`) : `line ${at}`))].join('\n');
    const { text, clashes } = merge(changedBy(), changedBy('mine'), changedBy('theirs'));
    if (clashes.length === 0) expect(text).toBe(changedBy('mine', 'theirs'));
    else expect(lines.filter(([by, count]) => by !== 'nobody' && count === 0).length, 'removed lines').toBeGreaterThan(1);
  });
  await fc.assert(property, { numRuns: 500 });
});

test('a change stays in its record when the other moves, adds or deletes records, or it is a clash', async () => {
  const record = fc.record({ on: fc.boolean(), weight: fc.nat(1) });
  const property = fc.property(
    fc.array(record, { minLength: 2, maxLength: 4 }),
    fc.shuffledSubarray([0, 1, 2, 3, 4]),
    fc.nat(1),
    fc.nat(4),
    (drawn, order, changed, flipped) => {
      // A record that takes the place of the changed one looks like a new name for it.
      fc.pre(order.includes(changed) || order.every((name) => name < drawn.length));
      const textOf = (names: readonly number[], isChanged: boolean, isFlipped: boolean): string =>
        names
          .map((name) => {
            const { on = true, weight = 1 } = drawn[name] ?? {};
            return `[s${name}]\non=${on !== (isFlipped && name === flipped)}\nweight=${isChanged && name === changed ? 99 : weight}\n`;
          })
          .join('\n');
      const names = [...drawn.keys()];
      const [base, edited, moved] = [textOf(names, false, false), textOf(names, true, false), textOf(order, false, true)];
      for (const { text, clashes } of [merge(base, edited, moved), merge(base, moved, edited)])
        if (clashes.length === 0) expect(text).toBe(textOf(order, true, true));
    },
  );
  await fc.assert(property, { numRuns: 3_000 });
});

test.each([
  [
    '{"a":1,"id":12345678901234567890,"b":1}\n',
    '{"a":2,"id":12345678901234567890,"b":1}',
    '{"a":1,"id":12345678901234567890,"b":1.0}\n',
    '{"a":2,"id":12345678901234567890,"b":1.0}\n',
    [],
  ],
  ['{"a":{"b":1},"c":1}', '{"a":{"b":2},"c":1}', '{"a":{"b":3},"c":3}', '{"a":{"b":2},"c":3}', ['a.b']],
  ['{"a":{"b":1}}', '{"a":{"b":2}}', '{}', '{"a":{"b":2}}', ['a']],
  [
    '{"args":["--min",1,"--max",1]}',
    '{"args":["--min",1,"--max",5]}',
    '{"args":["--max",1,"--min",1]}',
    '{"args":["--min",1,"--max",5]}',
    ['args'],
  ],
  ['{"a":[1],"b":1}', '{"a":[1,2],"b":1}', '{"a":[1],"b":2}', '{"a":[1,2],"b":2}', []],
  ['{"a":1,"a":1}', '{"a":2,"a":1}', '{"a":1,"a":3}', '{"a":2,"a":1}', ['the data']],
  ['a\nb\nc\nd', 'a\nB\nc\nd', 'a\nß\nc\nD', 'a\nB\nc\nD', ['line 2']],
  ['a\nb\nc', 'a\nb\nC', 'A\nB\nß', 'a\nb\nC', ['lines 1 to 3']],
  ['a\nb\nc\nd', 'A\nb\nc\nd', 'a\nb\nd', 'A\nb\nd', []],
  ['a\nb\nc\nd', 'A\nb\nc\nd', 'a\nb', 'A\nb\nc\nd', ['the data']],
  ['[eu]\nw=3\n\n[us]\nw=2\n', '[eu]\nw=3\n\n[us]\nw=0\n', '[eu]\nw=2\n', '[eu]\nw=3\n\n[us]\nw=0\n', ['the data']],
  [
    'a:\n p\n w\nb:\n p\n w\n',
    'a:\n p\n w\nb:\n p\n w\n off\n',
    'b:\n p\n w\na:\n p\n w\n',
    'a:\n p\n w\nb:\n p\n w\n off\n',
    ['the data'],
  ],
  ['a\nb', 'a\nx\nb', 'a\ny\nb', 'a\nx\nb', ['line 2']],
  ['a\nb\nc', 'A\nb\nc', 'A\nb\nC', 'A\nb\nC', []],
])('%j becomes %j here, and %j there', (base, mine, theirs, text, clashes) => {
  expect(merge(base, mine, theirs)).toEqual({ text, clashes });
});

test('fields are merged down to a depth, and clash below it', () => {
  const clashesAt = (depth: number) => {
    const nested = (a: number, b: number): string => `${'{"x":'.repeat(depth - 1)}{"a":${a},"b":${b}}${'}'.repeat(depth - 1)}`;
    return merge(nested(0, 0), nested(1, 0), nested(0, 1)).clashes.length;
  };
  expect([clashesAt(DEPTH_MAX), clashesAt(DEPTH_MAX + 1)]).toEqual([0, 1]);
});
