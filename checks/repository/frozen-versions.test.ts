/**
 * A released version of a queue or a limiter is a stored format: its log is replayed, and replicas
 * of several releases compare their states. If a test here fails, undo the change, or make it in a
 * new version. checks/repository/frozen/record.ts shows the first command that differs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { frozen } from '../../.config/architecture.js';
import { limiterMachine } from '../../packages/service/src/coordinator/limits/machine/limiter-machine.ts';
import { queueMachine } from '../../packages/service/src/coordinator/queues/machine/queue-machine.ts';
import { PINS } from './frozen/pins.ts';

const DIGESTS = JSON.parse(readFileSync(new URL('./frozen/digests.json', import.meta.url), 'utf8'));

test('each recorded digest has its script', () => {
  expect(PINS.map(({ name }) => name)).toEqual(Object.keys(DIGESTS));
});

test.each(PINS.map((pin) => [pin.name, pin] as const))('%s', (name, pin) => {
  expect(pin.play(pin.kind === 'queue' ? queueMachine : limiterMachine)).toBe(DIGESTS[name]);
});

test.each(Object.entries(frozen))('%s imports only the values that its table lists', (path, allowed) => {
  const folder = new URL(`../../packages/${path}/`, import.meta.url);
  const imported = readdirSync(folder)
    .flatMap((file) => [
      ...readFileSync(new URL(file, folder), 'utf8').matchAll(/^(?:import|export) (?!type )([\w\s{},*]+) from '(?!\.\/)/gm),
    ])
    .flatMap(([, names = '']) => names.split(/[{},]/).map((name) => name.trim()))
    .filter((name) => name !== '' && !name.startsWith('type '));
  expect(new Set(imported)).toEqual(new Set(allowed));
});

test('outside the machines, only the two views import version 1 or tell it from version 2', () => {
  const source = new URL('../../packages/service/src/', import.meta.url);
  const knowsVersion1 = /\/v1\/|\/migration\.js'|' in (?:\w+\.)*(?:state|queue)\b|\bstate as Partial<|\.version [=!<>]=* [12]\b/;
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.ts') && !(`service/src/${dirname(file)}` in frozen))
    .filter((file) => knowsVersion1.test(readFileSync(new URL(file, source), 'utf8')));
  expect(files.sort()).toEqual(['coordinator/limits/view.ts', 'coordinator/queues/view.ts']);
});
