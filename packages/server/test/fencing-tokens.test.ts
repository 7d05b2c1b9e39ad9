import { VirtualClock } from '@quorate/ports';
import { EPOCH_MAX, ErrorCode, encodeUtf8, epochOf, makeZxid, OpCode, type Zxid } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { lastTokenIn } from '../../../checks/harness/last-token.ts';
import { runs } from '../../../checks/harness/runs.ts';
import { clockToken, epochAfterLoss, RESTORE_EPOCHS_MIN, TOKEN_FLOOR_MAX } from '../src/fencing/first-epoch.ts';
import {
  decodeSpans,
  encodeSpans,
  NO_SPANS,
  offsetOf,
  SPANS_MAX,
  TOKENS_PATH,
  tokenOf,
  VOLATILE_TXNS_MAX,
  withSpan,
} from '../src/fencing/token-spans.ts';
import type { Server, ServerOptions } from '../src/index.ts';
import { TestEnsemble } from './support/test-ensemble.ts';

const NOW_MS = Date.UTC(2027, 0, 1);
const DAY_MS = 24 * 3_600_000;

/** Ensembles that follow each other on one clock, each with empty stores. */
class Service {
  readonly clock = new VirtualClock(NOW_MS);
  hasPlainUsers = false;
  ensemble!: TestEnsemble;

  found(options: Partial<ServerOptions> = {}): this {
    for (const sid of this.ensemble?.servers.keys() ?? []) this.ensemble.crash(sid);
    const tokens = { beginsAtClock: true, hasPlainUsers: () => this.hasPlainUsers };
    this.ensemble = new TestEnsemble(3, { tokens, ...options }, this.clock).ready();
    return this;
  }

  restartLeader(): void {
    const { sid } = this.ensemble.leader;
    this.ensemble.crash(sid);
    this.ensemble.ready().start(sid);
    this.ensemble.ready();
  }

  handOver(): void {
    this.ensemble.leader.handOver();
    this.ensemble.ready();
  }

  /** Opens a session at a follower, and returns the zxid and the token of that txn. */
  write(): { readonly zxid: Zxid; readonly token: number } {
    const server = this.ensemble.followers[0] as Server;
    this.ensemble.client(server);
    this.ensemble.run(10);
    return { zxid: server.lastZxid, token: lastTokenIn(server.tree) };
  }
}

describe('the tokens of an ensemble', () => {
  test('rise through elections and the loss of all stores, however soon', async () => {
    const steps = fc.array(fc.constantFrom('found', 'restartLeader', 'handOver', 'write' as const), { maxLength: 20 });
    const property = fc.property(steps, (life) => {
      const service = new Service().found();
      let last = service.write().token;
      for (const step of life) {
        service[step]();
        const { token } = service.write();
        expect(token).toBeGreaterThan(last);
        expect(token).toBeLessThanOrEqual(clockToken(service.clock.wallNow()));
        last = token;
      }
    });
    await fc.assert(property, { numRuns: runs(30) });
  });

  test('stay in order with the zxids that the processes of an earlier release take', async () => {
    const steps = fc.array(fc.constantFrom('restartLeader', 'handOver', 'write', 'toggle' as const), { maxLength: 20 });
    const property = fc.property(steps, (life) => {
      const service = new Service().found();
      let last = service.write().token;
      for (const step of life) {
        if (step === 'toggle') service.hasPlainUsers = !service.hasPlainUsers;
        else service[step]();
        const { token, zxid } = service.write();
        expect(token).toBeGreaterThan(last);
        if (service.hasPlainUsers) expect(token).toBe(zxid);
        last = token;
      }
    });
    await fc.assert(property, { numRuns: runs(30) });
  });

  test('become zxids at the next tick if nobody writes', () => {
    const service = new Service().found();
    const { leader } = service.ensemble;
    expect(lastTokenIn(leader.tree)).toBeLessThan(leader.lastZxid);
    service.hasPlainUsers = true;
    service.ensemble.run(200);
    expect(lastTokenIn(leader.tree)).toBe(leader.lastZxid);
  });

  test.each([true, false])('reach minFencingToken; with a policy: %s', (hasPolicy) => {
    const minFencingToken = clockToken(NOW_MS + 400 * DAY_MS);
    const options: Partial<ServerOptions> = { minFencingToken, ...(!hasPolicy && { tokens: undefined }) };
    const { ensemble } = new Service().found(options);
    ensemble.client(ensemble.leader);
    expect(lastTokenIn(ensemble.leader.tree)).toBeGreaterThan(minFencingToken);
  });

  test('have a znode that no client can change', () => {
    const { ensemble } = new Service().found();
    const client = ensemble.client(ensemble.leader);
    const xid = client.send({ type: OpCode.setData, path: TOKENS_PATH, data: encodeUtf8('{}'), version: -1 });
    ensemble.settle();
    expect(client.messages).toContainEqual(expect.objectContaining({ xid, err: ErrorCode.NO_AUTH }));
  });
});

describe('spans', () => {
  test('forget their oldest epochs, and say which', () => {
    let spans = NO_SPANS;
    for (let epoch = 1; epoch <= SPANS_MAX + 2; epoch++) spans = withSpan(spans, [makeZxid(epoch, 1), epoch]);
    expect(decodeSpans(encodeSpans(spans), makeZxid(SPANS_MAX + 2, 1))).toEqual(spans);
    expect(spans.since).toBe(makeZxid(3, 1));
    expect(tokenOf(spans, makeZxid(3, 7))).toBe(makeZxid(3, 4));
    expect(() => tokenOf(spans, makeZxid(2, 7))).toThrow();
  });

  test('that no leader has written count as none', async () => {
    const list = fc.array(fc.oneof(fc.jsonValue(), fc.tuple(fc.integer({ min: 101 }), fc.double())), { minLength: 1 });
    const record = fc.record({ format: fc.constant(1), since: fc.nat(100), spans: list });
    const property = fc.property(fc.oneof(fc.jsonValue(), record), (value) => {
      const token = tokenOf(decodeSpans(encodeUtf8(JSON.stringify(value)), 100 as Zxid), 100 as Zxid);
      expect(Number.isSafeInteger(token) && token >= 0 && token <= 100).toBe(true);
    });
    await fc.assert(property);
    expect(decodeSpans(null, 1 as Zxid)).toBe(NO_SPANS);
  });

  test('end after a restore of data that was ahead of the clock', () => {
    const epoch = epochOf(clockToken(NOW_MS) as Zxid) + 5;
    const start = { last: makeZxid(epoch, 9), wallMs: NOW_MS, minToken: 0 };
    expect(offsetOf(NO_SPANS, { ...start, first: makeZxid(epoch + 1, 1) })).toBe(2 ** 32 - 8 - VOLATILE_TXNS_MAX);
    expect(offsetOf(NO_SPANS, { ...start, first: makeZxid(epoch + RESTORE_EPOCHS_MIN, 1) })).toBe(0);
  });
});

describe('the epoch after a loss', () => {
  const treeOfNow = () => {
    const { ensemble } = new Service().found();
    return ensemble.leader.tree;
  };

  test('is beyond the clock, and later with each restore of the same data', () => {
    const tree = treeOfNow();
    const epochs = [10_000, 20_000, 3_600_000, 3_700_000, 30 * DAY_MS].map((ageMs) => epochAfterLoss(tree, 3, NOW_MS + ageMs));
    expect(epochs[0]).toBeGreaterThan(epochOf(clockToken(NOW_MS) as Zxid) + RESTORE_EPOCHS_MIN);
    for (const [index, epoch] of epochs.slice(1).entries()) expect(epoch).toBeGreaterThan((epochs[index] as number) + 10);
  });

  test('leaves epochs for elections, whatever the clock says', async () => {
    const tree = treeOfNow();
    await fc.assert(
      fc.property(fc.nat(EPOCH_MAX), fc.double({ noNaN: true }), (epoch, wallMs) => {
        const after = epochAfterLoss(tree, epoch, wallMs);
        expect(after).toBeGreaterThanOrEqual(epoch);
        expect(after).toBeLessThanOrEqual(Math.max(epoch, EPOCH_MAX - 65_536));
        expect(clockToken(wallMs)).toBeLessThanOrEqual(TOKEN_FLOOR_MAX);
      }),
    );
  });
});
