/** Captures the help text of a `quorate` command, run in this process. */
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { main } from '@quorate/cli';

export async function helpOf(command: string): Promise<string> {
  const stdout = new PassThrough();
  const io = { stdin: new PassThrough(), stdout, stderr: new PassThrough(), stop: new AbortController().signal };
  const [help] = await Promise.all([text(stdout), main([command, '--help'], io).then(() => stdout.end())]);
  return help;
}
