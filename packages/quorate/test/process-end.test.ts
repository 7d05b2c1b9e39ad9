import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';

/** Runs a program until its process ends by itself. Returns its output and its exit status. */
async function run(program: string): Promise<string> {
  const source = `import { Ensemble } from 'quorate'; ${program}`;
  const args = ['--import', '../../../scripts/from-source.mjs', '--input-type=module', '--eval', source];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'], cwd: import.meta.dirname });
  let printed = '';
  child.stdout.on('data', (chunk) => {
    printed += chunk;
  });
  const [status] = await once(child, 'close');
  return `${printed}status ${status}`;
}

test.concurrent('an ensemble that is not closed, as after a failed assertion, lets the process end', async () => {
  const program = `
    const ensemble = await Ensemble.start();
    const client = await ensemble.connect();
    await client.create('/config', 'blue');
    await client.getData('/config', { watch() {} });
    void client.leaseSignal;
    console.log('written');`;
  expect(await run(program)).toBe('written\nstatus 0');
});

test.concurrent('a process does not end while a caller waits for an election or an answer', async () => {
  const program = `
    const ensemble = await Ensemble.start({ tickTimeMs: 100 });
    const client = await ensemble.connect({ server: 1 });
    for (const wait of [() => ensemble.ready(), () => client.create('/a-', '', { mode: 2 })]) {
      ensemble.partition([ensemble.leader], [1, 2, 3].filter((sid) => sid !== ensemble.leader));
      await wait().catch(({ code }) => console.log(code));
      ensemble.heal();
      await ensemble.ready();
    }
    ensemble.crash();
    for await (const { leader, serving } of ensemble.changes) if (serving && leader !== undefined) break;
    console.log('elected');`;
  expect(await run(program)).toMatch(/elected\nstatus 0$/);
});
