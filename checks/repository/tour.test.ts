/** The things that a newcomer sees after `npm start`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { connect } from '@quorate/connect';
import { openCoordinator } from '@quorate/service';
import { expect, onTestFinished, test } from 'vitest';
import { IS_POSIX } from '../harness/system.ts';
import { until, WAIT_MS } from '../harness/until.ts';

test("the tour's dashboard shows its own lock, job and queue, and those of a service", async () => {
  const args = ['--import', './scripts/from-source.mjs', 'examples/src/tour.ts', '--port', '0'];
  const tour = spawn(process.execPath, args, { cwd: join(import.meta.dirname, '../..'), stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void tour.kill('SIGKILL'));
  let printed = '';
  tour.stdout.on('data', (chunk) => (printed += chunk));
  await until('the tour has ended', () => printed.includes('Ctrl-C'));
  const [, page, address = ''] = /(http:\S+).*connect to (\S+)/s.exec(printed) ?? [];
  const shown = async (): Promise<unknown> => (await fetch(`${page}api/coordination`)).json();
  const named = (...names: string[]) => names.map((name) => ({ name }));
  {
    await using client = await connect(address);
    expect((await client.getChildren('/')).children.sort()).toEqual(['config', 'members', 'quorate', 'zookeeper']);
    await using service = await openCoordinator(address);
    service.job('report', '0 3 * * *', () => {});
    await (await service.queue('mails')).add('to ann');
    const expected = { locks: named('tour-lock'), jobs: named('report', 'tour-job'), taskQueues: named('mails', 'tour-queue') };
    await expect.poll(shown, { timeout: WAIT_MS, interval: 500 }).toMatchObject(expected);
  }
  tour.kill('SIGINT');
  if (IS_POSIX) expect(await once(tour, 'exit')).toEqual([0, null]);
});
