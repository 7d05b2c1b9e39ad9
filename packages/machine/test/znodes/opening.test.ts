/** An `openMachine` that fails leaves nothing behind. */
import { expect, test, vi } from 'vitest';
import { openMachine } from '../../src/index.js';
import { bank } from '../support/bank.js';
import { atSite, layout } from '../support/znode-site.js';

test('a replica whose opening is aborted does not stay registered', () =>
  atSite(async ({ tap, client, children, sleep }) => {
    const controller = new AbortController();
    void tap.before(/create \/m\/replicas/, () => controller.abort());
    await expect(openMachine(client, '/m', bank, { signal: controller.signal })).rejects.toMatchObject({ code: 'ABORTED' });
    await sleep(10);
    expect(await children(layout.replicas)).toEqual([]);
  }));

test.each<[string, string, object]>([
  ['aborted', '/m', { signal: AbortSignal.abort('enough') }],
  ['at most 1000 characters', '/m'.repeat(501), {}],
  ['segmentBytes', '/m', { segmentBytes: 0 }],
  ['callsMax', '/m', { callsMax: 0 }],
  ['acl must be an array', '/m', { acl: 'all' }],
  ['label', '/m', { label: 1 }],
  ['warn and error', '/m', { logger: { warn() {} } }],
  ['warn and error', '/m', { logger: { error() {} } }],
  ['restore must be', '/m', { restore: '' }],
])('no client is asked for if the call is refused: %s', async (message, path, options) => {
  const source = vi.fn();
  await expect(openMachine(source, path, bank, options)).rejects.toThrow(message);
  expect(source).not.toHaveBeenCalled();
});
