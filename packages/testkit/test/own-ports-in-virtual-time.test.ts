/** A virtual ensemble on a transport or on stores of the test's own, and its warnings. */
import { type Clock, realClock } from '@quorate/ports';
import { virtualEnsemble } from '@quorate/testkit';
import { MemoryNetwork, MemoryStorage, type Sid } from '@quorate/zab';
import { Ensemble, Lock } from 'quorate';
import { describe, expect, test } from 'vitest';
import { recordWarnings } from '../../../checks/harness/warnings.ts';

/** Returns the option `storage`, and its stores. A missing store is made, and formatted. */
function formattedStores() {
  const stores = new Map<Sid, MemoryStorage>();
  function storage(sid: Sid, { clock }: { readonly clock: Clock }): MemoryStorage {
    if (!stores.has(sid)) stores.set(sid, new MemoryStorage({ clock }).format({ ensembleId: 'shop' }));
    return stores.get(sid) as MemoryStorage;
  }
  return { stores, storage };
}

test('a transport and a store get the virtual clock, and a lock stays held on them', async () => {
  const clocks = new Set<Clock>();
  const { storage } = formattedStores();
  let network: MemoryNetwork | undefined;
  await using ensemble = await virtualEnsemble({
    storage: (sid, ports) => clocks.add(ports.clock) && storage(sid, ports),
    transport(sid, { clock }) {
      clocks.add(clock);
      network ??= new MemoryNetwork({ clock });
      return network.transport(sid);
    },
  });
  const hold = await new Lock(await ensemble.connect(), '/lock').acquire();
  await ensemble.advance(120_000);
  expect([[...clocks], hold.signal.aborted]).toEqual([[ensemble.clock], false]);
});

test('in real time they get the real clock', async () => {
  const { storage } = formattedStores();
  let given: Clock | undefined;
  await using _ = await Ensemble.start({ servers: 1, storage: (sid, ports) => (given = ports.clock) && storage(sid, ports) });
  expect(given).toBe(realClock);
});

describe('wiped servers', () => {
  async function wipe(servers: number, sids: readonly Sid[]) {
    const warnings = recordWarnings();
    await using ensemble = await virtualEnsemble({ servers });
    for (const sid of sids) ensemble.wipe(ensemble.crash(sid));
    for (const sid of sids) ensemble.restart(sid);
    await ensemble.advance(120_000);
    return { hasLeader: ensemble.leader !== undefined, warnings };
  }

  test.each([
    [1, [1]],
    [2, [2]],
    [3, [1, 3]],
    [3, [1, 2, 3]],
  ])('of %i, the loss of %j gets one warning', async (servers, sids) => {
    expect(await wipe(servers, sids)).toEqual({
      hasLeader: false,
      warnings: [expect.stringMatching(/wait for ever.*To test a total loss/)],
    });
  });

  test.each([
    [3, [3]],
    [5, [1, 5]],
  ])('of %i, the loss of %j gets none', async (servers, sids) => {
    expect(await wipe(servers, sids)).toEqual({ hasLeader: true, warnings: [] });
  });

  test('a second loss gets one, if the first server has its data again but not yet its vote', async () => {
    const warnings = recordWarnings();
    await using ensemble = await virtualEnsemble();
    for (const sid of [1, 2, 3].filter((each) => each !== ensemble.leader)) {
      ensemble.wipe(ensemble.crash(sid));
      ensemble.restart(sid);
      await ensemble.advance(100);
    }
    await ensemble.advance(120_000);
    expect([ensemble.leader, warnings]).toEqual([undefined, [expect.stringContaining('wait for ever')]]);
  });

  test('new voters and a restart of all get none', async () => {
    const warnings = recordWarnings();
    await using ensemble = await virtualEnsemble({ servers: 1 });
    await ensemble.settle(ensemble.reconfigure({ voters: [2, 3, 4] }));
    for (const sid of [2, 3, 4]) ensemble.restart(ensemble.crash(sid));
    await ensemble.settle(ensemble.ready());
    expect(warnings).toEqual([]);
  });

  test('the way to test a total loss gives an empty ensemble', async () => {
    const warnings = recordWarnings();
    const { stores, storage } = formattedStores();
    await using ensemble = await virtualEnsemble({ storage });
    await (await ensemble.connect()).create('/old');
    for (const sid of [1, 2, 3]) stores.delete(ensemble.crash(sid));
    for (const sid of [1, 2, 3]) ensemble.restart(sid);
    const client = await ensemble.settle(ensemble.connect());
    expect(await client.exists('/old')).toBeFalsy();
    expect(warnings.filter((warning) => !warning.includes('Unless the test has emptied'))).toEqual([]);
  });
});

test('heal refuses an argument, because it cannot heal one server', async () => {
  await using ensemble = await virtualEnsemble();
  expect(() => Reflect.apply(ensemble.heal, ensemble, [1])).toThrow('heal() takes no argument');
});
