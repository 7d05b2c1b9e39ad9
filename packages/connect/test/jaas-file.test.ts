import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { JaasFile, readJaas } from '../src/sasl/jaas-file.js';

const jaas = (text: string): JaasFile => new JaasFile(text, { path: 'jaas.conf', properties: new Map([['app', 'shop']]) });
const digest = (options: string): string => `Client {\n a.DigestLoginModule required\n ${options};\n};`;
const kerberos = (options: string): JaasFile => jaas(`S { com.sun.security.auth.module.Krb5LoginModule required ${options}; };`);
const property = (name: string): string => `\${${name}}`;

describe('jaas.conf', () => {
  it.each([
    ['password="a b;//c"', 'a b;//c'],
    ['password = plain-word.1 // a comment\n', 'plain-word.1'],
    ['/* password="old"\n */ "password"="new"', 'new'],
    ['password="first" password="last"', 'last'],
    [String.raw`password="\"\\\t\101\477\q"`, `"\\\tA'7q`],
    ['password="open\n', 'open'],
    ['password=""', ''],
    [`password="${property('app')}${property('{app}')}\${"`, `shop${property('{app}')}\${`],
  ])('reads %j', (option, password) => {
    expect(jaas(digest(`username="bob" ${option}`)).initiator('Client')).toEqual({ mechanism: 'DIGEST-MD5', username: 'bob', password });
  });

  it.each([
    [digest("password='hunter2'"), 'line 3: expected a value in double quotes, but found a text in single quotes'],
    [digest('password=2hunter2'), 'line 3: expected a value in double quotes, but found a number'],
    [digest('password="a"hunter2"'), 'line 3: expected "=" after the name of an option'],
    [digest('username="bob";\r\npassword="hunter2"'), 'line 4: expected one of required, requisite'],
    ['Client { M required password="hunter2" };', 'line 1: expected the name of an option, or ";" after the last option, but found "}"'],
    ['Client { M required; }\r\r', 'line 3: expected ";" after the "}" of a section, but found the end of the file'],
    ['# hunter2', 'a comment begins with //'],
    ['A {};\nA {};', 'line 2: there is already a section "A"'],
    ['Client {}; client { M required; };', 'jaas.conf has no section "Client", only "client"'],
    [digest('password="hunter2"'), 'needs the options username and password'],
    [digest(`password="${property('hunter2')}"`), 'in password, but no such property is set'],
  ])('names the mistake in %j, and no password', (text, message) => {
    const read = (): unknown => jaas(text).initiator('Client');
    expect(read).toThrow(message);
    expect(read).toThrow(/^jaas\.conf(?!.*hunter2)/);
  });

  it('collects the users of all modules, and ignores the properties of other sections', () => {
    const file = jaas(`Server { A required user_a="1" x=y; B OPTIONAL "user_b@c"="2"; }; Kafka { C required k="${property('unset')}"; };`);
    expect(file.acceptor('Server')).toEqual({ mechanism: 'DIGEST-MD5', users: new Map(Object.entries({ a: '1', 'b@c': '2' })) });
  });

  it('reads the options of Kerberos', () => {
    const both = kerberos(`useKeyTab=TRUE keyTab="file:${property('user.home')}/k" principal="a/b@C" useTicketCache="true"`);
    const keys = { mechanism: 'GSSAPI', principal: 'a/b@C', keytab: `${homedir()}/k` };
    expect(both.initiator('S')).toEqual({ ...keys, ticketCache: true });
    expect(both.acceptor('S')).toEqual(keys);
    expect(kerberos('keyTab="k" useTicketCache=true ticketCache="c"').initiator('S')).toEqual({ mechanism: 'GSSAPI', ticketCache: 'c' });
    expect(kerberos('useKeyTab=true principal="*"').acceptor('S')).toEqual({ mechanism: 'GSSAPI' });
    expect(() => kerberos('keyTab="k"').initiator('S')).toThrow('needs useKeyTab=true');
    expect(() => kerberos('useTicketCache=true').acceptor('S')).toThrow('needs useKeyTab=true');
  });

  it('finds a file as Java does, in the encodings that editors write', () => {
    const folder = mkdtempSync(join(tmpdir(), 'jaas-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const path = join(folder, 'my jaas.conf');
    expect(() => readJaas(path)).toThrow(`the JAAS file ${path} cannot be read: ENOENT`);
    for (const encoding of ['utf8', 'utf16le'] as const) {
      writeFileSync(path, `\ufeff${digest('username="é" password="ü"')}`, encoding);
      for (const name of [path, `=${path}`, pathToFileURL(path).href])
        expect(readJaas(name).initiator('Client')).toMatchObject({ username: 'é', password: 'ü' });
    }
    writeFileSync(path, `// für Jörg\n${digest('username="a" password="b"')}`, 'latin1');
    expect(readJaas(path).initiator('Client')).toMatchObject({ password: 'b' });
    for (const [encoding, line] of [
      ['latin1', 3],
      ['utf16le', 1],
    ] as const) {
      writeFileSync(path, digest('username="a" password="ü"'), encoding);
      expect(() => readJaas(path)).toThrow(`${path}, line ${line}: this line is not UTF-8: save the file as UTF-8`);
    }
  });
});
