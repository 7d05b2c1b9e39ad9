/** The error of a task is stored as text, and keeps its name and its message. */
import { readFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { errorOf, restorableFailureOf } from '../../src/coordinator/runs/failure.js';
import { openQueue } from '../support/queues.js';
import { World } from '../support/world.js';

const named = (name: string, message: string): Error => Object.assign(new Error(message), { name });
const ofNode: Error = await readFile('\0').catch((error) => error);

test.each<[string, Pick<Error, 'name' | 'message'>]>([
  ['SlowDown: try later: 503', named('SlowDown', 'try later: 503')],
  ['GoneError', named('GoneError', '')],
  ['Gone: ', named('Gone', '')],
  ['"HTTP: 404": no page', named('HTTP: 404', 'no page')],
  ['Plain: an object', { name: 'Plain', message: 'an object' }],
  ['QueryError: bad', Object.assign(named('QueryError', 'bad'), { toString: () => 'in line 1' })],
  [String(ofNode), ofNode],
])('run and onFailed get the name and the message of %s', async (text, thrown) => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  const errors: unknown[] = [];
  queue.work(() => Promise.reject(thrown), { attempts: 1, onFailed: ({ error }) => errors.push(error) });
  errors.push(await world.failure(queue.run('a', { id: 'a' })));
  await world.pass(1_000);
  const expected = { name: thrown.name, message: thrown.message };
  expect(errors).toMatchObject([expected, expected]);
  expect(await world.settled(queue.find('a'))).toMatchObject({ error: text });
});

test('any name and any message survive, also if a full queue drops the stack', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'Error', ': ', ':', ' ', '"', '\\', '\n', ' [E_1]', 'é'), maxLength: 5 });
  const restored = (thrown: unknown): Error => errorOf({ error: restorableFailureOf(thrown).error });
  await fc.assert(
    fc.property(text, text, (name, message) => {
      expect(restored(named(name, message))).toMatchObject({ name, message });
      expect(restored(message)).toMatchObject({ name: 'Error', message });
    }),
    { numRuns: 2_000 },
  );
});

test.each(['its instance web:7 has died: see why', '"\\x": no JSON'])('the stored text %s is a message', (error) => {
  expect(errorOf({ error })).toMatchObject({ name: 'Error', message: error });
});
