import Fastify from 'fastify';
import { openCoordinator, PostponeError } from 'quorate/service';
import { z } from 'zod';
import { charge, renderInvoice, sendMail } from './providers.mjs';

const REMIND_AFTER_MS = Number(process.env.REMIND_AFTER_MS ?? 24 * 3_600_000);

const app = Fastify({ logger: true });
const coordinator = await openCoordinator(process.env.QUORATE, { logger: app.log });
app.addHook('onClose', () => coordinator.close());

// One instance sends the report each night, and tries again if that fails.
const report = coordinator.job('report', '0 3 * * *', ({ signal }) => sendMail({ to: 'owner', subject: 'Report' }, signal), {
  attempts: 5,
});
app.post('/report', () => report.runNow());

// Any instance sends a mail. Mails with one key leave in order, even if one of them is retried.
const mails = await coordinator.queue('mails', z.object({ to: z.string(), subject: z.string() }));
mails.work(({ data, signal }) => sendMail(data, signal), { concurrency: 10 });
app.get('/mails', () => mails.counts());

// The payment provider allows five calls at once and twenty a second, from all instances together.
const payments = coordinator.limiter('payments', { atOnce: 5, rate: { count: 20, perMs: 1_000 } });

// With these ids, a request that is repeated adds no second mail.
app.put('/customers/:to/orders/:order', async ({ params: { to, order } }) => {
  await mails.add({ to, subject: `Thank you for ${order}` }, { id: `thanks/${order}`, key: to });
  await mails.add({ to, subject: `Please pay ${order}` }, { id: `reminder/${order}`, key: to, delayMs: REMIND_AFTER_MS });
  return { order };
});

app.put('/customers/:to/orders/:order/payment', async ({ params: { to, order } }) => {
  await payments.run(({ signal }) => charge(order, signal));
  await mails.cancel(`reminder/${order}`);
  await mails.add({ to, subject: `Receipt for ${order}` }, { id: `receipt/${order}`, key: to });
  return { order, isPaid: true };
});

// Each change of a cart replaces the mail about it, so a customer gets only the last one.
app.put('/customers/:to/cart/:item', ({ params: { to, item } }) =>
  mails.add({ to, subject: `Your ${item} is waiting` }, { id: `cart/${to}`, replace: true, delayMs: REMIND_AFTER_MS }),
);

// Any instance makes an invoice, and the request waits for it. After a 429, all instances pause.
const invoices = await coordinator.queue('invoices', z.string(), { result: z.object({ url: z.string() }) });
invoices.work(async ({ data: order, signal }) => {
  const { status, retryAfterMs, url } = await renderInvoice(order, signal);
  if (status === 429) throw new PostponeError('the provider is busy', retryAfterMs, { wholeQueue: true });
  return { url };
});
app.get('/invoices/:order', ({ params: { order } }) => invoices.run(order, { attempts: 1, signal: AbortSignal.timeout(30_000) }));

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => app.close());
await app.listen({ port: Number(process.env.PORT ?? 3000), host: '127.0.0.1' });
