/** The option `medium` of `startMachine`. checks/packages kills the processes of its page. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineMachine, type MachineMember } from '@quorate/machine';
import { expect, onTestFinished, test, vi } from 'vitest';
import { DirectMedium } from '../../../checks/harness/direct-medium.ts';
import { startMachine } from '../src/index.js';

function site() {
  const [folder, medium] = [mkdtempSync(join(tmpdir(), 'quorate-machine-')), new DirectMedium()];
  const logger = { info() {}, warn: vi.fn(), error() {} };
  const started: Pick<MachineMember, 'close'>[] = [];
  onTestFinished(async () => {
    await Promise.all(started.map((member) => member.close()));
    rmSync(folder, { recursive: true });
  });
  async function start(sid: number, more: object = {}, name = 'counter') {
    const counter = defineMachine({ name, initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
    const dataDir = join(folder, `${name}-${sid}`);
    const member = await startMachine(counter, { sid, peers: [1, 2, 3], dataDir, medium, logger, ...more });
    started.push(member);
    return member;
  }
  const startThree = (name?: string) => Promise.all([start(1, {}, name), start(2, {}, name), start(3, {}, name)]);
  return { medium, logger, start, startThree };
}

test('two machines share a medium, stop listening at their end, and keep their states', async () => {
  const { medium, startThree } = site();
  const [counters, others] = await Promise.all([startThree(), startThree('other')]);
  expect([...medium.listeners.keys()]).toEqual(expect.arrayContaining(['machines.counter.1', 'machines.other.1']));
  for (const member of counters) await member.submit('add');
  expect(await others[0].submit('add')).toBe(1);
  await Promise.all([...counters, ...others].map((member) => member.close()));
  expect([...medium.listeners.keys()]).toEqual([]);
  expect(await (await startThree())[1].submit('add')).toBe(4);
});

test('a new replica takes the place of another', async () => {
  const { start, startThree } = site();
  const [one, two, three] = await startThree();
  await one.submit('add');
  const four = await start(4, { peers: [1, 2, 3, 4] });
  expect(await one.changeMembers({ add: [4], remove: [3] })).toEqual([1, 2, 4]);
  await four.ready();
  for (const member of [three, two]) await member.close();
  expect(await four.submit('add')).toBe(2);
});

test('a second process on a directory is refused before it listens', async () => {
  const { medium, start } = site();
  const first = await start(1, { peers: [1] });
  const listen = vi.spyOn(medium, 'listen');
  await expect(start(1, { peers: [1] })).rejects.toThrow('another process uses this directory');
  expect(listen).not.toHaveBeenCalled();
  expect(await first.submit('add')).toBe(1);
});

test("the medium's errors reach the logger, and close waits for its last call", async () => {
  const { medium, logger, start } = site();
  let hasEnded = false;
  const listen = vi
    .fn(() => () => sleep(200).then(() => (hasEnded = true)))
    .mockImplementationOnce(() => {
      throw new Error('no broker');
    });
  const member = await start(1, { peers: [1], medium: { ...medium, listen, name: 'staging' } });
  await vi.waitFor(() => expect(listen).toHaveBeenCalledTimes(2), { timeout: 20_000 });
  expect(listen).toHaveBeenCalledWith('staging.machines.counter.1', expect.any(Function));
  expect(logger.warn).toHaveBeenCalledWith(expect.anything(), expect.stringContaining('no broker'));
  await member.close();
  expect(hasEnded).toBe(true);
});

test.each([
  [{ secret: 'x'.repeat(32) }, 'medium and secret exclude each other'],
  [{ bindHost: '127.0.0.1' }, 'medium and bindHost exclude each other'],
  [{ peers: { 1: 'host:port' } }, 'peers must be a list of sids'],
  [{ peers: [2, 3] }, "with this replica's, 1"],
  [{ peers: [1, 1] }, 'different sids'],
  [{ peers: [1, 255] }, 'each sid in peers'],
  [{ medium: {} }, 'send'],
  [{ medium: undefined }, 'A list of sids needs the option medium'],
])('%o is refused', async (options, fault) => {
  await expect(site().start(1, options)).rejects.toThrow(fault);
});
