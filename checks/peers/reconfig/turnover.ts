/** Three servers become five, each of the five is replaced, and then they become three again. */
import assert from 'node:assert/strict';
import { Ensemble, type Maker, type Setup } from './ensemble.ts';
import { assertNothingLost, type Figures, printFigures, underLoad } from './load.ts';

const PAUSE_TICKS_MAX = 2;

export async function turnover(setup: Setup, makers: readonly Maker[]): Promise<void> {
  const runs = new Map<Maker, Figures>();
  for (const maker of makers)
    runs.set(maker, await Ensemble.run(setup, maker, (ensemble) => underLoad(ensemble, () => replaceAll(ensemble, maker))));
  printFigures(runs, setup.tickTimeMs);
  const ours = runs.get('Quorate') as Figures;
  assertNothingLost(ours);
  assert.ok(ours.clientPauseMs <= PAUSE_TICKS_MAX * setup.tickTimeMs, `writes paused for more than ${PAUSE_TICKS_MAX} ticks`);
}

async function replaceAll(ensemble: Ensemble, maker: Maker): Promise<void> {
  const newcomer = async (): Promise<string> => (await ensemble.spare(maker)).line();
  await ensemble.change([await newcomer(), await newcomer()]);
  for (const old of ensemble.running) await ensemble.change([await newcomer()], [old]);
  await ensemble.change([], ensemble.running.slice(0, 2));
  const client = await ensemble.connect(ensemble.running);
  assert.deepEqual((await client.config()).voters, [8, 9, 10]);
}
