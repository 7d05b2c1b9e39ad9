/** Counts system calls with strace. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

/** A line of strace's summary: the number of calls, and their name. */
const SUMMARY_LINE = /^ *(\d+) (?!total$)(\w+)$/gm;

/** Traces all threads of a process. Returns a function that stops, and gives the calls by name. */
export async function traceCalls(pid: number): Promise<() => Promise<[string, number][]>> {
  const strace = spawn('strace', ['--follow-forks', '--summary-only', '--summary-columns=calls,name', `--attach=${pid}`]);
  await once(strace, 'spawn').catch((cause: Error) => {
    throw new RangeError(`cannot run strace (${cause.message}): install Debian's strace`);
  });
  const closed = once(strace, 'close');
  let output = '';
  strace.stderr.on('data', (chunk) => {
    output += chunk;
  });
  await Promise.race([once(strace.stderr, 'data'), closed]);
  return async () => {
    strace.kill('SIGINT');
    await closed;
    const calls = [...output.matchAll(SUMMARY_LINE)].map(([, count, name]): [string, number] => [name as string, Number(count)]);
    if (calls.length === 0) throw new RangeError(`strace has counted nothing. Run as a user who may trace processes: ${output}`);
    return calls;
  };
}
