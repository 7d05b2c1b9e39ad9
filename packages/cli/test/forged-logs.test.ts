/** Text that a client chooses must not become a line or a field of a server's log. */
import { PassThrough } from 'node:stream';
import { connect, type Logger, startServer } from '@quorate/node';
import { expect, onTestFinished, test } from 'vitest';
import { jsonLog } from '../src/json-log.js';
import { plainLog } from '../src/plain-log.js';

const FORGED = 'eve\tresult=failure","result\r\nforged';

async function logged(logOf: (stream: PassThrough) => Logger) {
  const stream = new PassThrough({ encoding: 'utf8' });
  const server = await startServer({ memory: true, client: { port: 0 }, audit: true, logger: logOf(stream) });
  onTestFinished(() => server.close());
  const client = await connect(server.clientAddress as string);
  onTestFinished(() => client.close());
  stream.read();
  return {
    client,
    lines: () =>
      String(stream.read())
        .trimEnd()
        .split(/[\r\n]/),
  };
}

test('a user and an ACL stay in their fields of the audit log (CVE-2026-84439)', async () => {
  const { client, lines } = await logged(jsonLog);
  await client.addAuth('digest', `${FORGED}:secret`);
  await client.setACL('/', [{ perms: 1, id: { scheme: 'digest', id: `${FORGED}:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=` } }]);
  expect(lines().flatMap((line) => JSON.parse(line).audit ?? [])).toMatchObject([
    { user: FORGED, acl: `digest:${FORGED}:x:r`, result: 'success' },
  ]);
});

test('a failed login makes one line (CVE-2026-84501)', async () => {
  for (const logOf of [jsonLog, plainLog])
    for (const scheme of ['ensemble', FORGED]) {
      const { client, lines } = await logged(logOf);
      await expect(client.addAuth(scheme, FORGED)).rejects.toMatchObject({ code: 'AUTH_FAILED' });
      expect(lines().filter((line) => /forged|addauth/.test(line))).toEqual([expect.stringContaining('addauth has failed')]);
    }
});
