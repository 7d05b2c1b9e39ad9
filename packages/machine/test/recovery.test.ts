/**
 * Takes each way out of docs/machines/operating.md#recovery, in both places, before a snapshot and
 * after.
 */
import { describe, expect, test } from 'vitest';
import { defineMachine, type Machine, type StateCodec } from '../src/index.js';
import { Deployment, type Setting } from './support/places.js';

class Rule {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

interface State {
  hits: number;
  rules: unknown[];
}

const commands = {
  hit: (state: State): number => ++state.hits,
  rule: ({ rules }: State, text: string): number => rules.push(text === 'odd' ? new Rule(text) : text),
};

/** Returns a release of the machine that differs from the first in some parts. */
function release(changed: Record<string, (state: State, args: never) => unknown> = {}, parts: Partial<Machine<State>> = {}): Machine {
  const definition = { name: 'm', initial: (): State => ({ hits: 0, rules: [] }), ...parts, commands: { ...commands, ...changed } };
  return defineMachine(definition as Parameters<typeof defineMachine>[0]);
}

const codec: StateCodec<State> = {
  encode: (state) => [Buffer.from(JSON.stringify(state))],
  decode(pieces) {
    const { hits, rules } = JSON.parse(Buffer.concat([...pieces]).toString()) as State;
    return { hits, rules: rules.map((rule) => (typeof rule === 'string' ? rule : new Rule((rule as Rule).text))) };
  },
};

const hits = (state: State): number => state.hits;
const all = (value: unknown): unknown[] => [value, value, value];
const stop = (code: string, text: string): unknown => expect.objectContaining({ code, message: expect.stringContaining(text) });

const SETTINGS: Setting[] = (['zab', 'client'] as const).flatMap((through) =>
  [false, true].map((hasSnapshots) => ({ through, hasSnapshots })),
);

describe.each(SETTINGS)('through $through, with snapshots: $hasSnapshots', (setting) => {
  const { through, hasSnapshots } = setting;

  /** Returns a machine that has a rule and five hits, of which the last two are in no snapshot. */
  async function running(machine = release()): Promise<Deployment> {
    const group = new Deployment(setting);
    await group.deploy(machine);
    await group.burst([['rule', 'plain'], ['hit'], ['hit'], ['hit']]);
    expect(await group.hasSnapshot()).toBe(hasSnapshots);
    group.takesSnapshots = false;
    await group.deploy(machine);
    await group.burst([['hit'], ['hit']]);
    return group;
  }

  /** Checks that the replicas agree and go on, also after one more restart. */
  async function expectSound(group: Deployment, machine: Machine, before: number): Promise<void> {
    expect(await group.look(hits)).toEqual(all(before));
    await group.submit('hit');
    await group.deploy(machine);
    expect(await group.look(hits)).toEqual(all(before + 1));
  }

  test.each([
    ['a repair of that case', release({ rule: ({ rules }, text: string) => rules.push(text) })],
    ['a repair that changes the result too', release({ rule: ({ rules }, text: string) => -rules.push(text) })],
    ['a codec', release({}, { codec })],
  ])('a bad value stops all, also at a restart, until %s', async (_way, repaired) => {
    const group = await running();
    await group.submit('rule', 'odd');
    expect(await group.look(hits)).toEqual(all(stop('BAD_VALUE', 'command 7 (rule)')));
    await group.deploy(release());
    expect(await group.look(hits)).toEqual(all(stop('BAD_VALUE', 'command 7 (rule)')));
    await group.deploy(repaired);
    expect(await group.look(({ rules }: State) => rules.length)).toEqual(all(2));
    await expectSound(group, repaired, 5);
  });

  test('a bad value can be repaired by code that stores every value in another way', async () => {
    const group = await running();
    await group.submit('rule', 'odd');
    const repaired = release({ rule: ({ rules }, text: string) => rules.push({ text }) });
    await group.deploy(repaired);
    await expectSound(group, repaired, 5);
    if (!hasSnapshots) expect(group.warnings).toContainEqual(expect.stringContaining('if a command was repaired'));
  });

  test('a replica with other code stops, and goes on with the right code', async () => {
    const group = await running();
    await group.deploy(release({ rule: (state, text: string) => (text === 'rare' ? state.hits++ : commands.rule(state, text)) }), [1]);
    await group.submit('rule', 'rare');
    expect(await group.look(hits)).toEqual([stop('DIVERGED', 'command 7 (rule)'), 5, 5]);
    await group.deploy(release(), [1]);
    await expectSound(group, release(), 5);
  });

  test('a command that is not deterministic is repaired with a correction', async () => {
    const source = { draws: 0 };
    const group = await running(release({ rule: ({ rules }, text: string) => rules.push(text === 'rare' ? source.draws++ : text) }));
    await group.submit('rule', 'rare');
    expect((await group.look(hits)).filter((seen) => seen !== 5)).toEqual(Array(2).fill(stop('DIVERGED', 'set correction: 1')));
    const repaired = release({}, { correction: 1 });
    await group.deploy(repaired);
    await expectSound(group, repaired, 5);
  });

  test('a changed command without a new version stops at its replay, before any call', async () => {
    const group = await running();
    await group.deploy(release({ hit: (state) => (state.hits += 2) }));
    expect(await group.look(hits)).toEqual(all(stop('DIVERGED', 'deploy the earlier code')));
    await group.deploy(release());
    await expectSound(group, release(), 5);
  });

  test('a migration that throws is repaired', async () => {
    const group = await running();
    const second = (migrate: (state: unknown) => State): Machine => release({}, { version: 2, previous: release(), migrate });
    await group.deploy(second(() => JSON.parse('{')));
    expect(await group.look(hits)).toEqual(all(stop('FAILED', 'Repair migrate')));
    const repaired = second((state) => ({ ...(state as State), hits: 100 }));
    await group.deploy(repaired);
    await expectSound(group, repaired, 100);
    await group.deploy(release(), [1]);
    expect(await group.look(hits)).toEqual([stop('WRONG_VERSION', 'deploy the definition of version 2'), 101, 101]);
    await group.deploy(repaired, [1]);
    await expectSound(group, repaired, 101);
  });

  test('a codec is replaced with a new version, and a mistake in that is undone', async () => {
    const first = release({}, { codec });
    const group = await running(first);
    const other: StateCodec<State> = {
      encode: (state) => [Buffer.from('v2'), ...codec.encode(state)],
      decode: (pieces) => codec.decode([...pieces].slice(1)),
    };
    await group.deploy(release({}, { codec: other }));
    expect(await group.look(hits)).toEqual(
      all(hasSnapshots ? stop('FAILED', 'a new codec needs a new version') : stop('DIVERGED', 'new version')),
    );
    if (hasSnapshots) {
      await group.deploy(release());
      expect(await group.look(hits)).toEqual(all(stop('WRONG_VERSION', 'that codec again')));
    }
    const second = release({}, { version: 2, previous: first, codec: other });
    await group.deploy(second);
    await expectSound(group, second, 5);
  });

  if (!hasSnapshots) return;

  /** Lets replicas with other code run a command, and take snapshots before they are compared. */
  async function spoil(group: Deployment, sids: number[]): Promise<void> {
    group.takesSnapshots = true;
    for (const sid of sids) {
      const rule = (state: State, text: string): unknown => commands.rule(state, text === 'rare' ? `rare at ${sid}` : text);
      await group.deploy(release({ rule }), [sid]);
    }
    await group.burst([['rule', 'rare'], ...Array<[string]>(20).fill(['hit'])]);
  }

  if (through === 'zab') {
    test('a replica whose snapshot has the fault starts with an empty directory', async () => {
      const group = await running();
      await spoil(group, [1]);
      await group.deploy(release(), [1]);
      expect(await group.look(hits)).toEqual([stop('DIVERGED', 'an empty directory'), 25, 25]);
      await group.replaceDirectories([1]);
      await group.deploy(release(), [1]);
      await expectSound(group, release(), 25);
    });

    test('replicas whose snapshots all differ get the directory of one', async () => {
      const group = await running();
      await spoil(group, [1, 2]);
      const repaired = release({}, { correction: 1 });
      await group.deploy(repaired);
      const seen = await group.look(hits);
      expect(seen.filter((each) => each !== 25)).toEqual(Array(2).fill(stop('DIVERGED', 'copy the newest directory')));
      await group.replaceDirectories([1, 2, 3], seen.indexOf(25) + 1);
      await group.deploy(repaired);
      await expectSound(group, repaired, 25);
    });
  } else
    test('replicas go on from a snapshot that has the fault, after a correction', async () => {
      const group = await running();
      await spoil(group, [1, 2]);
      const repaired = release({}, { correction: 1 });
      await group.deploy(repaired);
      await expectSound(group, repaired, 25);
    });
});
