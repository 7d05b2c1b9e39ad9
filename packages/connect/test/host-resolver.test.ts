import dns from 'node:dns';
import { setImmediate as turn } from 'node:timers/promises';
import { VirtualClock } from '@quorate/ports';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HostResolver } from '../src/index.js';

/** The lookups that DNS has not answered yet. */
const pending: { readonly host: string; readonly done: (error: Error | null, found?: unknown) => void }[] = [];

beforeEach(() => {
  vi.spyOn(dns, 'lookup').mockImplementation(((host: string, _: object, done: () => void) => void pending.push({ host, done })) as never);
});

afterEach(async () => {
  while (pending.length > 0) await answer('EAI_AGAIN');
  vi.restoreAllMocks();
});

/** Ends the oldest lookup, with an address or the code of an error. */
async function answer(result: string): Promise<void> {
  const { done } = pending.shift() as (typeof pending)[number];
  if (result.startsWith('E')) done(Object.assign(new Error(result), { code: result }));
  else done(null, [{ address: result, family: 4 }]);
  await turn();
}

/** Returns the address of a name, or the code of the error. */
function ask(resolver: HostResolver, host = 'zk'): Promise<string | undefined> {
  return resolver.addresses(host).then(
    ([first]) => first?.address,
    (error: NodeJS.ErrnoException) => error.code,
  );
}

async function askAndAnswer(resolver: HostResolver, result: string): Promise<string | undefined> {
  const asked = ask(resolver);
  await answer(result);
  return asked;
}

test('all resolvers of a process share one lookup of a name, which delays no other name', async () => {
  const resolvers = [new HostResolver(), new HostResolver()];
  const asked = [...resolvers, ...resolvers].map((resolver) => ask(resolver));
  void ask(new HostResolver(), 'other');
  expect(pending.map(({ host }) => host)).toEqual(['zk', 'other']);
  await answer('127.0.0.2');
  expect(await Promise.all(asked)).toEqual(Array(4).fill('127.0.0.2'));
});

test('a failed lookup gives the last answer, and a new answer replaces it', async () => {
  const onStale = vi.fn();
  const resolver = new HostResolver({ onStale });
  const got = [];
  for (const result of ['EAI_AGAIN', '127.0.0.2', 'EAI_AGAIN', '127.0.0.3', 'ENOTFOUND']) got.push(await askAndAnswer(resolver, result));
  expect(got).toEqual(['EAI_AGAIN', '127.0.0.2', '127.0.0.2', '127.0.0.3', '127.0.0.3']);
  expect(onStale.mock.calls.map(([name, error]) => `${name} ${error.code}`)).toEqual(['zk EAI_AGAIN', 'zk ENOTFOUND']);
});

test('with forgetsRemovedNames, only a name that does not exist loses its addresses', async () => {
  const resolver = new HostResolver({ forgetsRemovedNames: true });
  const got = [];
  for (const result of ['127.0.0.2', 'EAI_AGAIN', 'ENOTFOUND', 'EAI_AGAIN']) got.push(await askAndAnswer(resolver, result));
  expect(got).toEqual(['127.0.0.2', '127.0.0.2', 'ENOTFOUND', 'EAI_AGAIN']);
});

test('a slow lookup delays only its first callers, and its late answer is kept', async () => {
  const clock = new VirtualClock();
  const resolver = new HostResolver({ clock });
  await askAndAnswer(resolver, '127.0.0.2');
  const first = ask(resolver);
  clock.advance(250);
  expect([await first, await ask(resolver)]).toEqual(['127.0.0.2', '127.0.0.2']);
  expect(pending).toHaveLength(1);
  await answer('127.0.0.3');
  expect(await askAndAnswer(resolver, 'EAI_AGAIN')).toBe('127.0.0.3');
});
