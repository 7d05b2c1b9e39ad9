/** Follows a page of instructions line by line, on the machines that it names. */
import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import type { Machine } from './machines.ts';

/** One instruction of the page. */
export type Step =
  | { readonly kind: 'RUN'; readonly on: readonly string[]; readonly script: string }
  | { readonly kind: 'EXPECT'; readonly output: string }
  | { readonly kind: 'INTERRUPT'; readonly on: readonly string[] };

/**
 * Parses the steps of a page. An `sh` block runs on the machines named in the line before it. A
 * `text` block is the expected output of the last command. `Press Ctrl-C` stops a server.
 */
export function stepsOf(page: string): readonly Step[] {
  const steps: Step[] = [];
  const parts = page.matchAll(/^ *```(sh|text)\n([^]*?)^ *```|^(.+)$/gm);
  let on: readonly string[] = [];
  for (const [whole, language, block = '', line] of parts) {
    const script = block.replaceAll(/^ {3}/gm, '');
    if (language === 'sh') steps.push({ kind: 'RUN', on, script });
    else if (language === 'text') steps.push({ kind: 'EXPECT', output: script });
    else if (line !== undefined) {
      const [before = '', after] = whole.split(/(?=\bOn `[^.]*:$)/);
      if (before.includes('Press Ctrl-C')) steps.push({ kind: 'INTERRUPT', on: machinesOf(before) });
      on = machinesOf(after ?? before);
    }
  }
  return steps;
}

function machinesOf(line: string): readonly string[] {
  return [...line.matchAll(/`(zk\d)`/g)].map(([, name = '']) => name);
}

/** A server that runs until it is interrupted. */
interface Running {
  readonly process: ChildProcess;
  readonly ended: Promise<number | null>;
}

/** Runs the steps, and fails if an output differs from the page. */
export async function follow(steps: readonly Step[], machines: readonly Machine[]): Promise<void> {
  const running = new Map<string, Running>();
  const named = (names: readonly string[]): readonly Machine[] => {
    assert(names.length > 0, 'a block does not say on which machine it runs');
    return names.map((name) => machines.find((machine) => machine.name === name) as Machine);
  };
  const interrupt = async (name: string): Promise<void> => {
    running.get(name)?.process.kill('SIGINT');
    assert.equal(await running.get(name)?.ended, 0, `the server on ${name} exits with 0`);
    running.delete(name);
  };
  let output = '';
  for (const step of steps) {
    if (step.kind === 'EXPECT') assert.equal(output, step.output);
    else if (step.kind === 'INTERRUPT') await Promise.all(step.on.map(interrupt));
    else {
      console.log(`${step.on.join(', ')}: ${step.script.trimEnd()}`);
      if (step.script.startsWith('quorate serve'))
        await Promise.all(named(step.on).map(async (machine) => running.set(machine.name, await serve(machine, step.script))));
      else output = (await Promise.all(named(step.on).map((machine) => machine.run(step.script)))).join('');
    }
  }
  for (const { process } of running.values()) process.kill('SIGKILL');
}

/** Starts a server and waits until it serves. */
async function serve(machine: Machine, script: string): Promise<Running> {
  const process = machine.start(`exec ${script}`);
  const ended = new Promise<number | null>((resolve) => process.once('exit', resolve));
  let printed = '';
  process.stderr?.on('data', (data) => {
    printed += data;
  });
  await new Promise<void>((resolve, reject) => {
    process.stdout?.on('data', (data) => {
      printed += data;
      if (/^serving as .*$/m.test(printed)) resolve();
    });
    setTimeout(() => reject(new Error(`${machine.name} does not serve after two minutes: ${printed}`)), 120_000).unref();
    void ended.then(() => reject(new Error(`${machine.name} has ended: ${printed}`)));
  });
  console.log(`${machine.name}: ${printed.trimEnd().replaceAll('\n', `\n${machine.name}: `)}`);
  return { process, ended };
}
