import type { ContractError } from '@quorate/testkit';
import { expect, test } from 'vitest';
import { override } from '../../../checks/harness/run-suite.ts';
import { expectWarnings, recordWarnings } from '../../../checks/harness/warnings.ts';
import { checkTransport, type TransportStep } from '../src/fast-check/index.js';
import { overBroker } from './support/broker-transport.js';
import { BROKEN_TRANSPORTS, CORRECT_TRANSPORTS, sending } from './support/sample-transports.js';

const SEND: TransportStep = { type: 'send', from: 1, to: 2, bytes: 10 };
const unchanged = sending((message) => [message]).world;

test.each(Object.entries(CORRECT_TRANSPORTS))('passes %s', async (_, { world }) => {
  const warnings = recordWarnings();
  const { unreached } = await checkTransport({ world, seed: 1, runs: 8 });
  expect(unreached).not.toContain('the rule "a message arrives once"');
  for (const warning of warnings) expect(warning).toMatch(/has passed without trying|took longer than timeoutMs/);
});

test.each([
  ['duplicates a message', 'a message arrives once', 1],
  ['reuses its receive buffer', 'a message arrives unchanged', 1],
  ['skips a vote that equals the last one', 'a notification that is repeated arrives again', 1],
  ['reports no close', 'a close is reported to the other end', 2],
  ['drops its queue at a close', 'no message is lost', 2],
  ['goes on after its broker has lost messages', 'no message is lost', 3],
])('shrinks and replays the failure of a transport that %s', async (name, rule, stepsMax) => {
  expectWarnings('has failed, and is being shrunk');
  const options = { world: BROKEN_TRANSPORTS[name]?.[0].world ?? unchanged };
  const offered: ContractError[] = [];
  await expect(checkTransport({ ...options, seed: 1, onFailure: (error) => void offered.push(error) })).rejects.toMatchObject({ rule });
  expect(offered).toHaveLength(1);
  const [code = ''] = /checkTransport\([^]*\}\);/.exec(offered[0]?.message ?? '') ?? [];
  expect(code.match(/type:/g)?.length).toBeLessThanOrEqual(stepsMax);
  await expect(new Function('checkTransport', 'options', `return ${code}`)(checkTransport, options)).rejects.toMatchObject({ rule });
});

test('names the size at which messages are lost, unless the transport declares its limit', async () => {
  expectWarnings(/is being shrunk.* It broke "no message is lost"/);
  const { world } = sending((message) => (message.type === 'REQUEST' && message.payload.length > 5_000 ? [] : [message]));
  await expect(checkTransport({ world, seed: 1 })).rejects.toThrow('(REQUEST, 8192 bytes)');
  const declaring = () => {
    const inner = world();
    return { ...inner, transport: async (sid: number) => override(await inner.transport(sid), { payloadBytesMax: 5_000 }) };
  };
  await checkTransport({ world: declaring, steps: [{ ...SEND, bytes: 8192 }] });
});

test('fails a transport that does not recover from a break', async () => {
  const world = () => ({ ...overBroker().world(), mendMedium() {} });
  await expect(checkTransport({ world, steps: [{ type: 'break' }, SEND] })).rejects.toThrow('(FOLLOWERINFO) has not arrived');
});

test('says what it has not tried', async () => {
  const warnings = recordWarnings();
  const world = () => ({ ...overBroker().world(), breaks: ['kill', 'hang'] });
  const steps: TransportStep[] = [SEND, { type: 'wait' }, { type: 'break', how: 'kill' }, SEND, { type: 'restart', server: 2 }];
  expect((await checkTransport({ world, steps })).unreached).toEqual([
    'the fault hang',
    'a message of 1 MiB or more',
    'the rule "a close is reported to the other end"',
    'the rule "nothing is reported after close or stop"',
  ]);
  await checkTransport({ world: unchanged, runs: 1, seed: 1 });
  expect(warnings).toEqual([expect.stringContaining('the world has no breakMedium')]);
});

test.each([
  [{ world: undefined }, 'world must be a function'],
  [{ world: () => ({}) }, 'an object with the function transport'],
  [{ world: () => ({ ...unchanged(), breakMedium() {} }) }, 'needs mendMedium'],
  [{ runs: 0 }, 'runs must be'],
  [{ numRuns: 5 }, 'numRuns is not an option'],
  [{ steps: [{ type: 'sned' }] }, 'steps[0].type must be one of'],
  [{ steps: [{ ...SEND, to: 1 }] }, 'another server'],
  [{ steps: [{ type: 'restart' }] }, 'steps[0].server'],
  [{ steps: [{ type: 'break' }] }, 'needs a world with breakMedium'],
  [{ world: overBroker().world, steps: [{ type: 'break', how: 'cut' }] }, "how of a step 'break'"],
])('refuses %j: %s', async (options, message) => {
  await expect(checkTransport({ world: unchanged, ...options } as never)).rejects.toThrow(message);
});
