/** Tests kazoo, the Python client, from Debian's `python3-kazoo`. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ServedEnsemble } from './served-ensemble.ts';

test('the lock of kazoo: one holds it, the other waits', async () => {
  const served = await ServedEnsemble.start();
  // Use Debian's interpreter, because another on the PATH may lack Debian's packages.
  const child = spawn('/usr/bin/python3', ['-u', join(import.meta.dirname, 'kazoo_lock.py'), served.connectString]);
  let output = '';
  let errors = '';
  child.stdout.on('data', (chunk: Buffer) => {
    output += chunk.toString();
  });
  child.stderr.on('data', (chunk: Buffer) => {
    errors += chunk.toString();
  });
  await new Promise((resolve) => child.once('close', resolve));
  await served.stop();
  expect(errors).toBe('');
  expect(output.trim().split('\n')).toEqual(['lock first []', "lock ['second']"]);
});
