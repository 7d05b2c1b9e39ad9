import { expect, it } from 'vitest';
import { type SaslLogin, tcpConnector } from '../src/index.js';

const connectorWith = (sasl: unknown) => tcpConnector('127.0.0.1', { sasl: sasl as SaslLogin });

it.each([
  ['bob:hunter2', "sasl must be { mechanism: 'GSSAPI'"],
  [{ username: 'bob', password: 'hunter2' }, "sasl must be { mechanism: 'GSSAPI'"],
  [{ mechanism: 'PLAIN' }, 'sasl.mechanism must be "GSSAPI" or "DIGEST-MD5", not "PLAIN"'],
  [{ mechanism: 'DIGEST-MD5', username: 'bob', password: ['hunter2'] }, 'sasl.password must be a string'],
  [{ mechanism: 'DIGEST-MD5', password: 'hunter2' }, 'sasl.username must be a string'],
  [{ mechanism: 'GSSAPI', password: 'hunter2' }, 'password is not an option of sasl by GSSAPI'],
  [{ mechanism: 'GSSAPI', keytab: '' }, 'sasl.keytab must be a string that is not empty'],
  [{ jaas: undefined }, 'sasl.jaas must be a string'],
  [{ jaas: 'jaas.conf', mechanism: 'GSSAPI' }, 'mechanism is not an option of sasl with jaas'],
])('refuses the login %j without repeating its password', (sasl, message) => {
  expect(() => connectorWith(sasl)).toThrow(TypeError);
  expect(() => connectorWith(sasl)).toThrow(message);
  expect(() => connectorWith(sasl)).not.toThrow('hunter2');
});

it('takes a login by Kerberos without loading anything', () => {
  expect(connectorWith({ mechanism: 'GSSAPI', ticketCache: true, principal: undefined }).sasl?.name).toBe('GSSAPI');
});
