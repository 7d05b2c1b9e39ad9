/** Runs `quorate doctor` on a store whose bytes are intact but whose log cannot be applied. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeTxn, makeZxid, OpCode } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { completed, recovered, withStore } from '../../../packages/system/src/store/store-calls.ts';
import { run } from './command.ts';

test('doctor names the txn that stops the server at every start, and says what to do', async () => {
  const data = mkdtempSync(join(tmpdir(), 'quorate-doctor-'));
  await run('format', '--data', data, '--name', 'test');
  const header = { clientId: 1n, cxid: 1, zxid: makeZxid(1, 1), time: 1, type: OpCode.setData };
  const payload = encodeTxn(header, { type: OpCode.setData, path: '/none', data: new Uint8Array(1), version: 1 });
  await withStore(data, async (storage) => {
    await recovered(storage);
    await completed((done) => storage.saveAcceptedEpoch(1, done));
    await completed((done) => storage.saveCurrentEpoch(1, done));
    await completed((done) => storage.append({ zxid: header.zxid, payloads: [payload] }, done));
  });
  const served = await run('serve', '--data', data, '--port', '0');
  expect(served.code).toBe(1);
  expect(served.text).toContain(
    `the server has ended: setData of "/none" breaks the rule that a changed znode exists: quorate doctor ${data} says what to do\n`,
  );
  const { code, text } = await run('doctor', data);
  expect(code).toBe(1);
  expect(text).toContain('txn 0x100000001 cannot be applied: ');
  expect(text).toContain(`The server stops at txn 0x100000001 at every start. Keep a copy of ${data}.
If the other servers of its ensemble serve, start this one with a new directory that has only myid: it will copy their data.`);
  expect(JSON.parse((await run('doctor', '--json', data)).text)).toMatchObject({ verdict: 'DAMAGED', failingTxn: '0x100000001' });
  rmSync(data, { recursive: true });
});
