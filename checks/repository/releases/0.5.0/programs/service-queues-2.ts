import { openCoordinator } from 'quorate/service';
import { z } from 'zod';

const coordinator = await openCoordinator('memory');
const reports = await coordinator.queue('reports', z.object({ year: z.number() }), { result: z.object({ url: z.string() }) });
reports.work(({ data }) => ({ url: `/reports/${data.year}.csv` }));

const { url } = await reports.run({ year: 2026 }, { signal: AbortSignal.timeout(60_000) });
console.log(url); // → /reports/2026.csv
await coordinator.close();

export {};
