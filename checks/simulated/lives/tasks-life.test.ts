import { expect, test } from 'vitest';
import { liveWithTasks } from './tasks-life.ts';

test('workers are replaced if a caller that was blocked adds a poison task at the end', async () => {
  const { violation, events } = await liveWithTasks(443_453_781);
  const blocked = events.findIndex((event) => event.includes('instance 1 blocks'));
  expect(events.slice(blocked).filter((event) => event.endsWith('closes after an uncaught error')).length).toBeGreaterThanOrEqual(3);
  expect(violation).toBeUndefined();
});

test('the last worker is replaced if a poison task has waited for its release', async () => {
  const { violation, events } = await liveWithTasks(443_453_815);
  const lastClose = events.findLastIndex((event) => event.endsWith('closes'));
  expect(events.slice(lastClose).filter((event) => event.endsWith('is killed')).length).toBeGreaterThanOrEqual(2);
  expect(violation).toBeUndefined();
});

test('the end is judged although a poison task has blocked the last worker beyond its session', async () => {
  const { violation, events } = await liveWithTasks(1_513_233_967);
  const lastStart = events.findLastIndex((event) => event.includes('starts as a worker'));
  expect(events.slice(lastStart).filter((event) => event.endsWith('blocks for 130000 ms'))).not.toEqual([]);
  expect(violation).toBeUndefined();
});
