import dns from 'node:dns';
import fs from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { HostResolver } from '../src/index.js';

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const POD = 'search ns.svc.cluster.local svc.cluster.local # comment\nnameserver 10.0.0.10\noptions edns0 ndots:5\n';

test.each([
  [POD, '_zk._tcp.a', ['_zk._tcp.a.ns.svc.cluster.local', '_zk._tcp.a.svc.cluster.local', '_zk._tcp.a']],
  [POD, '_zk._tcp.a.', ['_zk._tcp.a.']],
  ['search one\ndomain two\n', '_zk._tcp', ['_zk._tcp', '_zk._tcp.two']],
  ['nameserver 10.0.0.10\n', '_zk._tcp.a', ['_zk._tcp.a']],
])('with the resolv.conf %j, the service %s is looked up as %j', async (settings, service, expected) => {
  for (const name of ['LOCALDOMAIN', 'RES_OPTIONS']) vi.stubEnv(name, '');
  vi.spyOn(fs, 'readFileSync').mockReturnValue(settings);
  const record = { name: 'zk1', port: 2181, priority: 0, weight: 0 };
  const resolveSrv = vi.spyOn(dns, 'resolveSrv').mockImplementation((name, done) => {
    if (name === expected.at(-1)) done(null, [record]);
    else done(Object.assign(new Error(name), { code: dns.NOTFOUND }), []);
  });
  expect(await new HostResolver().services(service)).toEqual([record]);
  expect(resolveSrv.mock.calls.map(([name]) => name)).toEqual(expected);
});
