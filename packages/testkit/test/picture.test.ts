import { picture, type RunEvent, type RunRecord, simulate, story } from '@quorate/testkit';
import { describe, expect, it } from 'vitest';
import { focusOn } from '../browser/viewer/focus.js';
import { layOut } from '../browser/viewer/layout.js';
import { treeAfter } from '../browser/viewer/run-state.js';

const options = { seed: 3, knobs: { runMs: 1500, clients: 2, framed: true, spoilPermille: 0 } };
const run = simulate({ ...options, record: true });
const record = run.record as RunRecord;

describe('a run in which a program polls', () => {
  const polls = Array.from({ length: 200 }, (_, i): RunEvent[] => [
    { atMs: 10 + i, lane: 'a#1', topic: 'client', text: `#${i} exists /ready`, to: `S${1 + (i % 3)}` },
    { atMs: 10 + i, lane: 'a#1', topic: 'client', text: `#${i} NO_NODE at 0x${i.toString(16)}`, from: 'S1' },
    { atMs: 10 + i, lane: 'a#1', topic: 'note', text: `try ${i}` },
    { atMs: 10 + i, lane: 'b#1', topic: 'client', text: `getData /${'x'.repeat(i)}`, to: 'S1' },
  ]);
  const events: RunEvent[] = [
    { atMs: 1, lane: 'a#1', topic: 'note', text: 'takes the lock' },
    { atMs: 2, lane: 'b#1', topic: 'note', text: 'takes it too' },
    { atMs: 3, lane: 'b#1', topic: 'note', text: 'is paused' },
    { atMs: 4, lane: 'b#1', topic: 'note', text: 'resumes' },
    ...polls.flat(),
  ];
  const violation = { property: 'Exclusion', message: 'two holders' };
  const polling: RunRecord = { title: 'polling', lanes: ['a#1', 'b#1'].map((name) => ({ name, kind: 'program' })), events, violation };

  it('is told with its repetitions folded, and with the last notes', () => {
    const text = story(polling, { last: 10, brief: true });
    expect(text).toMatch(/takes the lock\n.*takes it too\n/);
    expect(text).toContain('exists /ready (200 times)');
    expect(text.split('\n').length).toBeLessThan(16);
  });

  it('is pictured with the last notes', () => {
    const shown = [...focusOn(polling, violation).events].map((index) => events[index]?.text);
    expect(shown).toEqual(expect.arrayContaining(['takes the lock', 'takes it too']));
    expect(shown.filter((text) => text?.includes('exists'))).toHaveLength(1);
  });
});

describe('the record of a simulation', () => {
  it('is made only on request, and does not change the run', () => {
    const plain = simulate(options);
    expect(plain.traceHash).toBe(run.traceHash);
    expect(() => story(plain)).toThrow('record: true');
  });

  it('pairs each arrival with its own sending, although frames copy the messages', () => {
    const arrivals = record.events.filter(({ topic, sent }) => topic === 'message' && sent !== undefined);
    expect(arrivals.length).toBeGreaterThan(50);
    expect(new Set(arrivals.map(({ sent }) => sent)).size).toBe(arrivals.length);
    for (const { lane, from, text, sent = -1 } of arrivals) expect(record.events[sent]).toMatchObject({ lane: from, to: lane, text });
  });

  it('has a fault span for each crash', () => {
    const crashes = record.events.filter(({ state }) => state?.role === 'down');
    expect(crashes).not.toEqual([]);
    for (const { lane, atMs } of crashes) expect(record.faults).toContainEqual(expect.objectContaining({ lane, fromMs: atMs }));
  });

  it('is told without the messages between servers unless they are wanted', () => {
    expect(story(run)).toMatch(/S\d +commits 0x\w+ createSession/);
    expect(story(run)).not.toContain('PROPOSAL');
    expect(story(run, { messages: true })).toMatch(/S\d +→ S\d PROPOSAL/);
    expect(story(run, { last: 2 })).toMatch(/^seed 3\n\(\d+ earlier events\)\n.*\n.*$/);
  });

  it('is embedded in its picture unchanged', () => {
    const titled = { ...record, title: '</script>' };
    expect(JSON.parse(/id="record">(.*?)<\/script>/.exec(picture(titled))?.[1] ?? '')).toEqual(titled);
  });
});

describe('the viewer', () => {
  const recordOf = (events: Partial<RunEvent>[]): RunRecord => ({
    title: '',
    lanes: ['a', 'b'].map((name) => ({ name, kind: 'server' })),
    events: events.map((event, atMs) => ({ atMs, topic: 'message', text: '', ...event })),
  });

  it('draws a lost message without an end, and a duplicate as a second arrow', () => {
    const sending = { lane: 'a', to: 'b' };
    const arrival = { lane: 'b', from: 'a', sent: 1 };
    const { arrows } = layOut(recordOf([sending, sending, arrival, arrival]), () => true);
    expect(arrows.map(({ fromRow, toRow }) => `${fromRow}-${toRow}`)).toEqual(['0-undefined', '1-2', '1-3']);
  });

  it('focuses on a txn and on the first cumulative ACK that covers it', () => {
    const acks = [4, 6, 7].map((zxid) => ({ text: `ACK 0x${zxid}`, zxids: [zxid, zxid] as const }));
    const { events } = focusOn(recordOf([{ zxids: [4, 4] }, { zxids: [5, 6] }, ...acks, {}]), { property: '', message: 'lost 0x5' });
    expect([...events]).toEqual([1, 3, 5]);
  });

  it('rebuilds the tree at any zxid, with children next to their parent', () => {
    const changes = [...['/a', '/a-b', '/a/c'].map((path) => ({ path, data: '' })), { path: '/a/c' }];
    const txns = changes.map((change, i) => ({ zxid: i + 1, text: '', changes: [change] }));
    const paths = (zxid: number): string[] => treeAfter({ ...recordOf([]), txns }, zxid).map(({ path }) => path);
    expect(paths(3)).toEqual(['/a', '/a/c', '/a-b']);
    expect(paths(4)).toEqual(['/a', '/a-b']);
  });
});
