/** One instance of a shop that serves its dashboard. After SIGTERM it waits to be closed. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import type { AddressInfo } from 'node:net';
import os from 'node:os';
import threads from 'node:worker_threads';
import { dashboard } from '@quorate/dashboard';
import { realClock } from '@quorate/ports';
import { openCoordinator, type Where } from '@quorate/service';

export interface Setup {
  readonly host: string;
  readonly where: Where;
  /** The wall-clock time at which the instance believes to start, and schedules its job. */
  readonly nowMs?: number;
  readonly fails?: boolean;
}

const { host, where, nowMs, fails }: Setup = JSON.parse(process.argv[2] ?? '');

// All instances run on one machine, and each plays another host, in its server's thread too.
const rename = `require('node:os').hostname = () => ${JSON.stringify(host)};`;
os.hostname = () => host;
threads.Worker = class extends threads.Worker {
  constructor(code: string | URL, options: threads.WorkerOptions | undefined) {
    super(rename + code, options);
  }
};
syncBuiltinESMExports();

const coordinator = await openCoordinator(where, { logger: { info() {}, warn() {}, error() {} } });
if (nowMs !== undefined) {
  const aheadMs = nowMs - Date.now();
  Object.assign(realClock, { wallNow: () => Date.now() + aheadMs });
  const job = coordinator.job('nightly report', '0 3 * * *', sendReport);
  const isRecorded = async (): Promise<boolean> => {
    const run = await job.lastRun();
    return run !== undefined && (run.skipped > 0 || (run.endedAt?.getTime() ?? 0) >= nowMs);
  };
  while (!(await isRecorded())) await new Promise((resolve) => setTimeout(resolve, 50));
}
const server = createServer(dashboard(coordinator, { allow: () => true })).listen(0, '127.0.0.1');
await once(server, 'listening');
process.on('SIGTERM', () => {});
process.on('message', () => void coordinator.close().then(() => process.exit()));
process.on('disconnect', () => process.exit());
process.send?.(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);

function sendReport(): void {
  if (fails) throw new Error('the report was not sent to <b>finance</b>', { cause: new Error('connect ECONNREFUSED 10.0.3.7:25') });
}
