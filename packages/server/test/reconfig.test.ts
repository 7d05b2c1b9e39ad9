import { OpCode } from '@quorate/protocol';
import { expect, it } from 'vitest';
import { TestEnsemble } from './support/test-ensemble.ts';

it('reconfig fails with an error txn and keeps the connection, as in ZooKeeper with reconfig off', () => {
  const ensemble = new TestEnsemble().ready();
  for (const server of ensemble.servers.values()) {
    const client = ensemble.client(server);
    const before = server.lastZxid;
    const reconfig = client.send({
      type: OpCode.reconfig,
      joiningServers: 'server.4=127.0.0.1:2888:3888',
      leavingServers: null,
      newMembers: null,
      curConfigId: -1n,
    });
    const behind = client.exists('/');
    ensemble.settle();
    expect([client.err(reconfig), client.err(behind), client.isClosed]).toEqual(['RECONFIG_DISABLED', 'OK', false]);
    expect(client.reply(reconfig)?.zxid).toBe(before + 1);
  }
});
