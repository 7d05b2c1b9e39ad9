/** `quorate may-stop`: checks that a server is safe to stop, for scripts and pre-stop hooks. */
import { parseArgs } from 'node:util';
import { pause, withDeadline } from '@quorate/client/internal';
import { realClock } from '@quorate/ports';
import { hostPort } from '@quorate/protocol/internal';
import { addressOf, numberOf } from './given-numbers.js';
import { ExitCode, type Io, UsageError } from './io.js';

export const MAY_STOP_HELP = `quorate may-stop [HOST:PORT] [--wait SECONDS]: checks that a quorum remains if a server stops now

HOST:PORT is the admin port of the server (default 127.0.0.1:8080). HOST: may be omitted.
For HTTPS write https://HOST:PORT, and name a private authority's file in NODE_EXTRA_CA_CERTS.

  --wait SECONDS       while the answer is "not yet", retry every second for up to SECONDS

Exit code: 0 if the server may be stopped, 1 if not or if it does not answer, 2 for invalid options.
The answer is about one server: stop one at a time.
`;

export const mayStopOptions = { wait: { type: 'string' } } as const;

const ASK_EVERY_MS = 1_000;

/** The timeout of one request, in milliseconds. */
const ANSWER_MS_MAX = 5_000;

interface Answer {
  /** `NEVER` if waiting does not help. */
  readonly verdict: 'YES' | 'NOT_YET' | 'NEVER';
  readonly text: string;
}

/** Polls the admin port until the answer is final or the time given by `--wait` is up. */
export async function mayStop(args: readonly string[], io: Io): Promise<ExitCode> {
  const { values, positionals } = parseArgs({ args: [...args], options: mayStopOptions, allowPositionals: true });
  if (positionals.length > 1) throw new UsageError(`may-stop takes one admin port, not ${positionals.join(' ')}`);
  const [, scheme = 'http', place = ''] = /^(?:(https?):\/\/)?(.*)$/s.exec(positionals[0] ?? '8080') ?? [];
  const { host = '127.0.0.1', port } = addressOf('may-stop', place);
  const address = hostPort(host, port);
  if (!URL.canParse(`http://${address}`)) throw new UsageError(`${address} is not an address: give HOST:PORT, like 127.0.0.1:8080`);
  const endMs = performance.now() + 1_000 * numberOf('--wait', values.wait ?? '0');
  for (let told = ''; ;) {
    const { verdict, text } = await ask({ scheme, address }, io.stop);
    if (verdict === 'YES') {
      io.stdout.write(`yes: ${text}\n`);
      return ExitCode.OK;
    }
    if (io.stop.aborted) return ExitCode.FAILED;
    if (text !== told) io.stderr.write(`${verdict === 'NEVER' ? 'no' : 'not yet'}: ${text}\n`);
    told = text;
    const leftMs = endMs - performance.now();
    if (verdict === 'NEVER' || leftMs <= 0) return ExitCode.FAILED;
    await pause(realClock, Math.min(leftMs, ASK_EVERY_MS), { signal: io.stop }).catch(() => {});
  }
}

async function ask({ scheme, address }: { readonly scheme: string; readonly address: string }, stop: AbortSignal): Promise<Answer> {
  const reason = (): Error => new Error(`no reply within ${ANSWER_MS_MAX / 1_000} s`);
  try {
    const { status, text } = await withDeadline({ clock: realClock, ms: ANSWER_MS_MAX, signal: stop, reason }, async (signal) => {
      const response = await fetch(`${scheme}://${address}/may-stop`, { signal });
      return { status: response.status, text: (await response.text()).trimEnd() };
    });
    if (status === 200) return { verdict: 'YES', text };
    if (status === 503) return { verdict: 'NOT_YET', text };
    if (status === 409) return { verdict: 'NEVER', text };
    return { verdict: 'NEVER', text: `${address} is not a Quorate admin port: it answers ${status}` };
  } catch (error) {
    // The server may be about to start, or too busy to answer.
    const { message, cause } = error as Error;
    return {
      verdict: 'NOT_YET',
      text: `no server answers at ${address}: ${(cause as NodeJS.ErrnoException | undefined)?.code ?? message}`,
    };
  }
}
