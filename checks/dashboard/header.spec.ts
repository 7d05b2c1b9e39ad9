/** The page's header, and what it says about the program that serves it. */
import { listen } from '@quorate/node';
import { Ensemble } from 'quorate';
import { expect } from 'vitest';
import { freePorts } from '../harness/free-ports.ts';
import { atDesk } from './desk.ts';
import { inPage, test } from './fixtures.ts';
import { byCommand } from './hosts.ts';
import { Visit } from './visit.ts';

test('the page says how to allow changes, and that a restart has changed its address', async ({ browser, quorate }) => {
  await using ensemble = await Ensemble.start({ servers: 1, tickTimeMs: 2_000 });
  await using listener = await listen(ensemble, { host: '127.0.0.1', port: 0 });
  const [port] = await freePorts(1);
  await inPage(browser, 'command', async (page, shoot) => {
    const visit = new Visit(page);
    {
      await using readOnly = await byCommand(quorate, listener.address, [`--port=${port}`]);
      await page.goto(`${readOnly.url}#tree`);
      await visit.sees(page.getByRole('banner'), 'read-only: to allow changes, start it with --allow-changes');
      await shoot('read-only');
    }
    await visit.sees(page.getByRole('alert'), 'a new start may print a new address');
    await using _restarted = await byCommand(quorate, listener.address, [`--port=${port}`, '--allow-changes']);
    await visit.sees(page.getByRole('alert'), 'the address of quorate ui changes at each start');
    await shoot('restarted');
  });
});

test('the title keeps one line on a phone', async ({ browser }) => {
  await atDesk(browser, 'title', async ({ url, visit: { page } }) => {
    await page.setViewportSize({ width: 390, height: 700 });
    await page.route('**/api/access', (route) => route.fulfill({ json: { mayChange: false } }));
    await page.route('**/api/health', async (route) => {
      const health = await (await route.fetch()).json();
      const warnings = [{ text: 'A job has failed.', advice: '', job: '/quorate/jobs/a' }];
      await route.fulfill({ json: { ...health, warnings, service: 'payments-gateway' } });
    });
    await page.goto(url);
    await page.getByRole('banner').getByText('in trouble').waitFor();
    expect((await page.getByRole('heading', { level: 1 }).boundingBox())?.height).toBeLessThan(40);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  });
});
