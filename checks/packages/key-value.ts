/** Runs the demo of the key-value store from the installed package. */
import assert from 'node:assert/strict';
import { run } from '../../scripts/run.ts';

export async function tryKeyValue(project: string, { kills, changes }: Record<'kills' | 'changes', number>): Promise<void> {
  const output = await run(project, 'node', 'node_modules/quorate/examples/key-value/demo.mjs', `--kills=${kills}`, `--changes=${changes}`);
  assert.match(output, new RegExp(`${kills} kills, ${changes} changes, [1-9]\\d+ writes: 0 lost, 0 stale reads`));
}
