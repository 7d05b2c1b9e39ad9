/** The four-letter words on the port of `listen`. */
import { Ensemble, type EnsembleOptions } from 'quorate';
import { expect, onTestFinished, test } from 'vitest';
import { ask } from '../../../checks/harness/ask.ts';
import { type ListenOptions, listen } from '../src/index.js';
import { WORD_NAMES } from '../src/server/reports/word-names.js';

async function listening(options: EnsembleOptions = {}, words?: ListenOptions['words']) {
  const ensemble = await Ensemble.start({ servers: 3, ...options });
  const listener = await listen(ensemble, { port: 0, words });
  onTestFinished(async () => {
    await listener.close();
    await ensemble.close();
  });
  return { ensemble, say: (word: string) => ask(listener.address, word) };
}

test('probes learn that the ensemble serves, and what its leader holds', async () => {
  const { ensemble, say } = await listening();
  const count = Number(/^Node count: (\d+)$/m.exec(await say('srvr'))?.[1]);
  await (await ensemble.connect()).create('/a', '');
  expect([await say('ruok'), await say('isro')]).toEqual(['imok', 'rw']);
  expect(await say('srvr')).toContain(`Mode: leader\nNode count: ${count + 1}\n`);
  expect(await say('mntr')).toContain(`zk_znode_count\t${count + 1}\n`);
});

test('envi has the version that kazoo parses, and nothing about the machine', async () => {
  const { say } = await listening();
  expect(await say('envi')).toMatch(/^Environment:\nzookeeper\.version=3\.8\.0-.*\nnode\.version=.*\n$/);
});

test('one server is standalone, also if it is the acceptor itself', async () => {
  const { ensemble, say } = await listening({ servers: 1 });
  expect(await say('srvr')).toContain('Mode: standalone\n');
  await using direct = await listen(ensemble.reportingServer ?? expect.unreachable(), { port: 0 });
  expect(await ask(direct.address, 'srvr')).toContain('Mode: standalone\n');
});

test('without a leader, only ruok says that all is well', async () => {
  const { ensemble, say } = await listening();
  for (const { sid } of ensemble.servers) ensemble.crash(sid);
  expect([await say('ruok'), await say('isro')]).toEqual(['imok', 'null']);
  for (const word of ['srvr', 'mntr']) expect(await say(word)).toContain('not currently serving');
});

test('words that reveal or change something are refused', async () => {
  const { say } = await listening();
  for (const word of WORD_NAMES.filter((name) => !['ruok', 'envi', 'isro', 'srvr', 'mntr'].includes(name)))
    expect(await say(word)).toBe(`${word} is not executed because it is not in the whitelist.\n`);
});

test('the option replaces the replies', async () => {
  const { say } = await listening({}, (word) => `${word}?`);
  expect(await say('ruok')).toBe('ruok?');
});
