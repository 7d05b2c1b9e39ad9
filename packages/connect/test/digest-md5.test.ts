import type { SaslExchange, SaslMechanism, SaslStep } from '@quorate/ports';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { unicodeText } from '../../../checks/harness/arbitraries.ts';
import { SASL_TOKEN_BYTES_MAX } from '../src/sasl/conversation.js';
import { digestMd5Acceptor, digestMd5Initiator } from '../src/sasl/digest-md5.js';

const names = { service: 'zookeeper', serverName: 'zk-sasl-md5' };
const server = digestMd5Acceptor({ ...names, users: new Map([['bob', 'hunter2']]) });
const bob = digestMd5Initiator({ ...names, username: 'bob', password: 'hunter2' });

function step(exchange: SaslExchange, token: Uint8Array | string | null): Promise<SaslStep> {
  const bytes = typeof token === 'string' ? Buffer.from(token, 'latin1') : (token ?? new Uint8Array(0));
  return new Promise((resolve, reject) => exchange.step(bytes, (result) => (result instanceof Error ? reject(result) : resolve(result))));
}

const textOf = ({ token }: SaslStep): string => Buffer.from(token ?? []).toString('latin1');

/** Returns the acceptor's last step. `change` edits each token on its way. */
async function logIn(initiator: SaslMechanism, acceptor: SaslMechanism, change = (token: string) => token): Promise<SaslStep> {
  const [near, far] = [initiator.begin('server'), acceptor.begin('client')];
  const challenge = await step(far, textOf(await step(near, '')));
  const verdict = await step(far, change(textOf(await step(near, change(textOf(challenge))))));
  expect(await step(near, change(textOf(verdict)))).toEqual({ token: null, isComplete: true });
  return verdict;
}

describe('DIGEST-MD5', () => {
  it('computes the example of RFC 2831, section 4, in both roles', async () => {
    const imap = { service: 'imap', serverName: 'elwood.innosoft.com' };
    const tokens: string[] = [];
    await logIn(
      digestMd5Initiator({ ...imap, username: 'chris', password: 'secret' }, () => 'OA6MHXh6VqTrRk'),
      digestMd5Acceptor({ ...imap, users: new Map([['chris', 'secret']]) }, () => 'OA6MG9tEQGm2hh'),
      (token) => tokens[tokens.push(token) - 1] as string,
    );
    expect(tokens[1]).toContain('response=d388dad90d4bbd760a152321f2143af7');
    expect(tokens[2]).toBe('rspauth=ea40f60335c427b5527b84dbabcdfffd');
  });

  it('admits any name with its password', async () => {
    const text = fc.oneof(fc.string(), unicodeText(), fc.constantFrom('a"b\\', 'é', '__proto__', 'a,b=c'));
    await fc.assert(
      fc.property(text, text, async (username, password) => {
        const acceptor = digestMd5Acceptor({ ...names, users: new Map([[username, password]]) });
        const verdict = await logIn(digestMd5Initiator({ ...names, username, password }), acceptor);
        expect(verdict).toMatchObject({ isComplete: true, authenticationId: username, authorizationId: username });
      }),
    );
  });

  it.each([
    ['bob', 'hunter3', 'the password of the user "bob" is wrong'],
    ['eve\n', '', 'the user "eve\\n" is unknown'],
  ])('refuses %j with %j', async (username, password, message) => {
    await expect(logIn(digestMd5Initiator({ ...names, username, password }), server)).rejects.toThrow(new Error(message));
  });

  it.each([
    ['"zookeeper/', '"imap/', 'the digest-uri of DIGEST-MD5 must be "zookeeper/zk-sasl-md5", not "imap/zk-sasl-md5"'],
    ['nc=00000001', 'nc=00000002', 'the nc of DIGEST-MD5 must be'],
    ['qop=auth', 'qop=auth-conf', 'the qop of DIGEST-MD5 must be'],
    ['qop=auth', 'qop=auth,username="root"', 'more than one username'],
    ['qop=auth', 'qop=auth,authzid="root"', 'is wrong'],
    ['qop=auth', 'qop="auth', 'name=value was expected at byte'],
    ['qop=auth', `x=${'y'.repeat(4096)}`, 'may have 4096 bytes'],
    ['qop=auth', 'y'.repeat(SASL_TOKEN_BYTES_MAX), 'may have 65536 bytes'],
    ['algorithm=md5-sess', 'algorithm=md5-sess,qop="auth-int,auth-conf"', 'only "auth" is supported'],
    ['rspauth=', 'rspauth=0', 'the server has not proved that it knows the password'],
  ])('refuses a token in which %s was changed (%#)', async (from, to, message) => {
    await expect(logIn(bob, server, (token) => token.replace(from, to))).rejects.toThrow(message);
  });

  it('refuses the response of an earlier login, and every token after a refusal', async () => {
    const tokens: string[] = [];
    await logIn(bob, server, (token) => tokens[tokens.push(token) - 1] as string);
    const exchange = server.begin('');
    await step(exchange, '');
    await expect(step(exchange, tokens[1] as string)).rejects.toThrow('another login');
    await expect(step(exchange, '')).rejects.toThrow('after the end of the login');
  });

  it('says so if the other side begins as Kerberos does', async () => {
    await expect(step(server.begin(''), '\x60\x82')).rejects.toThrow('it may use Kerberos');
  });

  it('does not answer after it is closed', async () => {
    const exchange = server.begin('');
    const results: unknown[] = [];
    exchange.step(new Uint8Array(0), (result) => results.push(result));
    exchange.close();
    await new Promise(setImmediate);
    expect(results).toEqual([]);
  });
});
