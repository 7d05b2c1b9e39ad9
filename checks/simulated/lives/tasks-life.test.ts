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
