import { spawn } from 'node:child_process';
import { once } from 'node:events';

export interface Ended {
  readonly status: number | null;
  /** The output, stdout and stderr combined. */
  readonly text: string;
}

/** Runs a program to its end. After `timeoutMs` it is killed, and its status is null. */
export async function runToEnd(cwd: string, command: readonly string[], timeoutMs = 900_000, env = process.env): Promise<Ended> {
  const [file = '', ...args] = command;
  const child = spawn(file, args, { cwd, env, stdio: ['ignore', 'pipe', 'pipe'], shell: process.platform === 'win32', timeout: timeoutMs });
  let text = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk) => {
      text += chunk;
    });
  const [status] = await once(child, 'close');
  return { status, text };
}

/** Runs a program that must succeed, and returns what it has printed. */
export async function run(cwd: string, ...command: readonly string[]): Promise<string> {
  const { status, text } = await runToEnd(cwd, command);
  if (status !== 0) throw new Error(`${command.join(' ')}\n${text}\nended with status ${status}`);
  return text;
}
