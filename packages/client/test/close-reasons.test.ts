import { runInNewContext } from 'node:vm';
import { VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { Client, type ConnectionHandler } from '../src/index.js';
import { FakeEnsemble } from './fake-ensemble.js';

test.each([
  [runInNewContext('new Error("gone")'), 'gone'],
  [{ message: 'gone' }, 'gone'],
  ['gone', 'gone'],
  [null, 'the server has ended the connection'],
])("a user's connection may close with a reason of any kind (%#)", (reason, text) => {
  const clock = new VirtualClock();
  const ensemble = new FakeEnsemble(clock, 3);
  const connect = ensemble.connect.bind(ensemble);
  ensemble.connect = (server: number, handler: ConnectionHandler) =>
    connect(server, { ...handler, onClose: () => handler.onClose(reason) });
  const warnings: object[] = [];
  const client = new Client({ connector: ensemble, clock, logger: { info() {}, error() {}, warn: (fields) => warnings.push(fields) } });
  ensemble.handshake();
  ensemble.last.cut();
  ensemble.handshake();
  expect([client.state, warnings]).toMatchObject(['CONNECTED', [{ reason: text }]]);
});
