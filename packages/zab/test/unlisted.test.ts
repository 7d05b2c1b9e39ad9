/** Servers that are missing from their own lists of voters: by mistake, and on purpose. */
import { describe, expect, test } from 'vitest';
import { TextsEnsemble } from './support/texts.js';

const ALL = [1, 2, 3];
const STATIC = { reconfiguration: undefined };
const onlyOthers = (sid: number, all = ALL) => ({ config: { version: 0, voters: all.filter((voter) => voter !== sid) } });

describe('servers that list only each other', () => {
  test.each([[[1, 2]], [ALL]])('stop, and name the mistake: %j', (voters) => {
    const { failures } = new TextsEnsemble({ voters, change: ({ sid }) => ({ ...STATIC, ...onlyOthers(sid, voters) }) });
    expect(failures.sort()).toEqual(voters.map((sid) => expect.stringContaining(`server ${sid} is not among its own voters`)));
  });

  test('give that reason, and go on waiting, if the members can change', () => {
    const ensemble = new TextsEnsemble({ change: ({ sid }) => onlyOthers(sid) });
    expect([ALL.map((sid) => ensemble.at(sid).replica.noLeaderReasons?.unlisted), ensemble.failures]).toEqual([ALL, []]);
  });
});

describe.each([STATIC, {}])('a server that no list has (%#)', (options) => {
  test('waits for founders that come late, and then follows', () => {
    const ensemble = new TextsEnsemble({ voters: [], change: ({ sid }) => ({ ...options, founding: { id: `founder${sid}` } }) });
    for (const sid of [4, ...ALL]) {
      ensemble.start(sid, ALL);
      ensemble.settle();
      expect(ensemble.at(4).replica.noLeaderReasons?.unlisted).toBeUndefined();
    }
    expect([ensemble.at(4).replica.status.serving, ensemble.failures]).toEqual([true, []]);
  });

  test('waits for voters whose stores are formatted late, and then follows', () => {
    const ensemble = new TextsEnsemble({ voters: [], change: () => options });
    for (const sid of [4, ...ALL]) ensemble.start(sid, ALL);
    ensemble.settle();
    expect(ensemble.at(4).replica.noLeaderReasons?.unlisted).toBeUndefined();
    for (const sid of ALL) {
      ensemble.stores.get(sid)?.format({ ensembleId: 'texts' });
      ensemble.start(sid, ALL);
    }
    ensemble.settle();
    expect([ensemble.at(4).replica.status.serving, ensemble.failures]).toEqual([true, []]);
  });
});
