/**
 * `npm run check greed` approaches the limits of a server, of its admin port and of its dashboard
 * with the input that is cheapest to send and costliest to serve. Each trial has a server of its
 * own with a heap of 128 MiB.
 *
 *     --short        only the trials that CI runs
 *     --only TEXT    only the trials with this text in their names; may be repeated
 *
 * Exits with 1 if an answer is not the documented one, the server ends, or it computes for a second
 * while another client waits for a read. That time is the processor time of its event loop. On a
 * slow or busy processor, one indivisible request can take that second. Its trial then passes only
 * if the request's time is in proportion to that of a control on the same server. For a multi with
 * millions of watch events, that is the same multi under one watcher. A read behind large requests
 * of many connections may wait in proportion to the time that they take one by one.
 */
import { parseArgs } from 'node:util';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';
import { PROGRAM } from '../../harness/quorate.ts';
import { CONNECTION_TRIALS } from './connection-trials.ts';
import { HTTP_TRIALS } from './http-trials.ts';
import { READ_TRIALS } from './read-trials.ts';
import { SmallServer, type Trial, WAIT_MS_MAX } from './small-server.ts';
import { WRITE_TRIALS } from './write-trials.ts';

async function passes({ name, settings, answers, ratioMax = 0, run }: Trial, program: string, folder: string): Promise<boolean> {
  const server = await SmallServer.start(program, folder, settings);
  const got = await run(server).then((all) => [...new Set(all.flat())].sort().join(' '), String);
  const { waitMs, allowedMs, cpuMs, ratio, failure } = await server.finish();
  const isTooLong = waitMs >= Math.max(WAIT_MS_MAX, allowedMs) && (ratio === undefined || ratio > ratioMax);
  const compared = ratio === undefined ? '' : `; the request took ${ratio.toFixed(1)} times as long as its control`;
  const allowed = allowedMs === 0 ? '' : `; the work before it allows ${allowedMs} ms`;
  const fault = failure ?? (got !== answers ? `expected ${answers}` : isTooLong ? 'the wait is too long' : undefined);
  console.log(
    `${name}: ${got}; a read waited for ${waitMs} of ${cpuMs} ms${compared}${allowed}${fault === undefined ? '' : `\n  WRONG: ${fault}`}`,
  );
  return fault === undefined;
}

await command(async () => {
  const { values } = parseArgs({ options: { short: { type: 'boolean' }, only: { type: 'string', multiple: true, default: [''] } } });
  const trials = [...READ_TRIALS, ...WRITE_TRIALS, ...CONNECTION_TRIALS, ...HTTP_TRIALS].filter(
    ({ name, isShort }) => (isShort || !values.short) && values.only.some((text) => name.includes(text)),
  );
  if (trials.length === 0) throw new RangeError('--only matches no trial');
  return inTemporaryFolder(async (folder) => {
    const program = await bundle(PROGRAM, { folder });
    const results: boolean[] = [];
    for (const trial of trials) results.push(await inTemporaryFolder((home) => passes(trial, program, home)));
    return results.every(Boolean);
  });
});
