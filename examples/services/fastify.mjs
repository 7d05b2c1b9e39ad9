import Fastify from 'fastify';
import { openCoordinator } from 'quorate/service';
import { z } from 'zod';
import { charge, sendReport } from './shop.mjs';

const app = Fastify({ logger: true });
const coordinator = await openCoordinator(process.env.QUORATE, { logger: app.log });
app.addHook('onClose', () => coordinator.close());

const flags = await coordinator.value('flags', z.object({ discount: z.boolean() }), { initial: { discount: false } });
coordinator.job('report', process.env.REPORT_AT ?? '0 3 * * *', ({ scheduledAt }) => sendReport(scheduledAt));

app.post('/customers/:id/charge', ({ params: { id } }) =>
  coordinator.locks.request(`customer/${id}`, ({ signal }) => charge(id, flags.current, signal)),
);
app.put('/flags', ({ body }) => flags.set(body));
app.get('/ready', (_, reply) => reply.code(coordinator.health.isReady ? 200 : 503).send(coordinator.health));

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => app.close());
await app.listen({ port: Number(process.env.PORT ?? 3000), host: '127.0.0.1' });
