import { EventEmitter } from 'node:events';
import type { EnsembleMedium } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { checkMedium } from '../src/fast-check/index.js';
import { BUGS, busMedium, LOSSY, RARER_BUGS, SOUND, type Variation } from './support/sample-mediums.js';

const QUICK = { seed: 1, runs: 5, timeoutMs: 300 };

function varied(variation: Variation, bus = new EventEmitter()): () => EnsembleMedium {
  const medium = { ...busMedium(bus), ...variation(bus, busMedium(bus)) };
  return () => medium;
}

test.each(Object.entries({ ...BUGS, ...RARER_BUGS }))('the cause is named if an adapter %s', async (_, [cause, variation]) => {
  await expect(checkMedium(varied(variation), QUICK)).rejects.toThrow(cause);
});

test.each(Object.entries(SOUND))('an adapter that %s passes, without a warning or a listener left', async (_, variation) => {
  const [bus, warning] = [new EventEmitter(), vi.spyOn(process, 'emitWarning')];
  onTestFinished(() => warning.mockRestore());
  expect(await checkMedium(varied(variation, bus), { seed: 1 })).toEqual({ unreached: ['a medium for each end', 'a broken medium'] });
  expect(bus.eventNames()).toEqual([]);
  expect(warning).not.toHaveBeenCalled();
});

test('rare losses are no failure, and the result names them', async () => {
  const { unreached } = await checkMedium(varied(LOSSY), { seed: 1 });
  expect(unreached).toContainEqual(expect.stringMatching(/^the suites and large writes, because \d+ of \d+ packets were lost/));
});

test('a fault that only real packets meet is found by the suites, with the error of send', async () => {
  const picky: Variation = (bus) => ({
    send: (address, packet) => (packet[1] === 0x4d ? JSON.parse('no JSON') : bus.emit(address, packet)),
  });
  await expect(checkMedium(varied(picky), QUICK)).rejects.toThrow(/send threw "SyntaxError.*a test above them failed/);
});

test('ends that share no network are named', async () => {
  await expect(checkMedium(() => busMedium(), QUICK)).rejects.toThrow(/no packet from end 1 arrived at \S+ where end 2 listens/);
});

describe('without a broker', () => {
  /** An end reaches a client only after a packet from the client's end has arrived. */
  function check({ learns }: { readonly learns: boolean }) {
    const { send, listen } = busMedium();
    const routes = new Set<string>();
    function mediumOf(end: number): EnsembleMedium {
      const own = new Set<string>();
      return {
        send(address, packet) {
          const server = /\.(\d{1,3})$/.exec(address)?.[1];
          if (server === undefined && !routes.has(`${end} ${address}`)) throw new Error('no route');
          if (send(address, packet) && learns && address.startsWith('clients')) for (const each of own) routes.add(`${server} ${each}`);
        },
        listen(address, onPacket) {
          own.add(address);
          return listen(address, onPacket);
        },
      };
    }
    return checkMedium(mediumOf, learns ? { seed: 1, runs: 5 } : QUICK);
  }

  test("an adapter that learns a client's route passes", () =>
    expect(check({ learns: true })).resolves.toEqual({ unreached: ['a broken medium'] }));
  test('an adapter that cannot answer a client fails', () => expect(check({ learns: false })).rejects.toThrow('no route'));
});

describe('with an outage', () => {
  function check(bug?: 'forgets' | 'swallows', bus = new EventEmitter()) {
    const { send, listen } = busMedium(bus);
    let isUp = true;
    const refuse = async () => (bug === 'swallows' ? () => {} : Promise.reject(new Error('ECONNREFUSED')));
    const mediumOf = (): EnsembleMedium => ({
      send: (...call) => isUp && send(...call),
      listen: (...call) => (isUp ? listen(...call) : refuse()),
    });
    function breakMedium(): void {
      isUp = false;
      if (bug === 'forgets') bus.removeAllListeners();
    }
    return checkMedium(mediumOf, { ...QUICK, breakMedium, mendMedium: () => (isUp = true) });
  }

  test('nothing is left untried, and an ensemble on the same network gets no packet', async () => {
    const [bus, stranger] = [new EventEmitter(), vi.fn()];
    expect(await check(undefined, bus.on('peers.2', stranger).on('clients.1', stranger))).toEqual({ unreached: [] });
    expect(stranger).not.toHaveBeenCalled();
  });
  test('a listening that is not renewed is named', () => expect(check('forgets')).rejects.toThrow('renew each listening'));
  test('a listen that hides its failure is named', () => expect(check('swallows')).rejects.toThrow('listen had reported success'));
});

test('wrong arguments are named', async () => {
  await expect(checkMedium(busMedium() as never)).rejects.toThrow('a function like () => medium');
  await expect(checkMedium(() => busMedium(), { breakMedium() {} })).rejects.toThrow('need each other');
  await expect(checkMedium((end) => ({ ...busMedium(), name: `n${end}` }))).rejects.toThrow('it names the ensemble');
});
