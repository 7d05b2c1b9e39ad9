/** The grant for `changes` at each place, on real sockets and files. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { askWord } from '@quorate/connect/internal';
import { type ChangesItem, type Client, digestId, Permission, READ_ACL_UNSAFE } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { type OpenEnsembleOptions, openEnsemble, readZooCfg, type ServerConfig, startServer, tcpConnector } from '../src/index.js';

const LOGIN = 'USER:PASSWORD';
const HASH = digestId(LOGIN).slice('USER:'.length);
/** It has every character that a key of zoo.cfg must escape, and some that it need not. */
const ROOT = '/my orders=a:b\\c#"é';
const OPEN = { changeReaders: { '/': READ_ACL_UNSAFE } };

interface Running extends AsyncDisposable {
  connect(): Promise<Client>;
}

const loggerOf = () => ({ info() {}, warn: vi.fn(), error: vi.fn() });

function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'quorate-grant-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

async function first(client: Client, path: string, after: string): Promise<ChangesItem> {
  for await (const item of client.changes(path, { after })) return item;
  throw new Error('the loop has ended');
}

/** Returns 'granted', or the code of the refusal. */
function outcome(client: Client, after = 'NOW'): Promise<string> {
  return first(client, '/', after).then(
    () => 'granted',
    (error) => error.code,
  );
}

/** Returns the option that a refusal shows, as a program gets it by pasting. */
function optionIn(refusal: string): OpenEnsembleOptions {
  const code = /changeReaders: \{.*\] \}/.exec(refusal)?.[0];
  return new Function('Permission', 'digestId', `return { ${code} }`)(Permission, digestId);
}

function cfgOf(text: string): ServerConfig {
  return readZooCfg('zoo.cfg', () => `dataDir=/d\nclientPort=1\n${text}`).config;
}

async function served(config: ServerConfig): Promise<Running> {
  const server = await startServer({ ...config, autocreate: true, client: { port: 0 } });
  await server.ready();
  const place = await openEnsemble(server.clientAddress as string);
  return { connect: () => place.connect(), [Symbol.asyncDispose]: () => place.close().then(() => server.close()) };
}

async function joinOf(dataDir: string) {
  const listen = `127.0.0.1:${await freePorts(1)}`;
  return { name: 'shop', dataDir, listen, members: [listen], founders: 1, handleSigterm: false, logger: loggerOf() };
}

/** Each start is given the refusal whose advice it follows, if any. */
const PLACES: Record<string, (dataDir: string) => Promise<(refusal?: string) => Promise<Running>>> = {
  startServer: async (dataDir) => (refusal) => served({ dataDir, changeReaders: refusal ? optionIn(refusal).changeReaders : undefined }),
  'zoo.cfg': async (dataDir) => (refusal) => {
    const line = /quorate\.changeReaders.*:r(?= )/.exec(refusal ?? '')?.[0].replace('HASH', HASH);
    writeFileSync(join(dataDir, 'zoo.cfg'), `dataDir=${dataDir.replaceAll('\\', '/')}/data\nclientPort=1\n${line ?? ''}\n`);
    return served(readZooCfg(join(dataDir, 'zoo.cfg')).config);
  },
  'file:': async (dataDir) => (refusal) => openEnsemble(`file:${dataDir}`, refusal ? optionIn(refusal) : {}),
  '{ join }': async (dataDir) => {
    const where = { join: await joinOf(dataDir) };
    return (refusal) => openEnsemble(where, refusal ? optionIn(refusal) : {});
  },
};

test.each(Object.entries(PLACES))('%s refuses by default, and serves changes across a restart after the advice', async (_, prepare) => {
  const start = await prepare(folder());
  let refusal: Error;
  {
    await using running = await start();
    const client = await running.connect();
    await client.addAuth('digest', LOGIN);
    refusal = await first(client, ROOT, 'NOW').catch((error) => error);
    expect(refusal).toMatchObject({ code: 'NO_AUTH' });
  }
  let cursor: string;
  {
    await using running = await start(refusal.message);
    const client = await running.connect();
    await expect(first(client, ROOT, 'NOW')).rejects.toMatchObject({ code: 'NO_AUTH' });
    await client.addAuth('digest', LOGIN);
    expect(await outcome(client)).toBe('NO_AUTH');
    ({ cursor } = await first(client, ROOT, 'NOW'));
    await client.create(ROOT, 'one');
  }
  await using running = await start(refusal.message);
  const client = await running.connect();
  await client.addAuth('digest', LOGIN);
  const { changes } = await first(client, ROOT, cursor);
  expect(changes).toMatchObject([{ type: 'CREATED', path: ROOT, data: new TextEncoder().encode('one') }]);
});

test('memory takes the grant, and a place with servers of its own refuses it', async () => {
  await using place = await openEnsemble('memory', { ...OPEN, ensemble: { tickTimeMs: 100 } });
  expect(await outcome(await place.connect())).toBe('granted');
  await using server = await startServer({ memory: true, client: { port: 0 } });
  for (const where of [server.clientAddress as string, place])
    await expect(openEnsemble(where, OPEN)).rejects.toThrow('give them to each server instead');
});

test('{ join } takes the grant in its server too, but not in both places', async () => {
  const where = { join: { ...(await joinOf(folder())), server: OPEN } };
  await expect(openEnsemble(where, OPEN)).rejects.toThrow('leave out join.server.changeReaders');
  await using place = await openEnsemble(where, { historyBytesMin: 1 });
  expect(await outcome(await place.connect())).toBe('granted');
});

describe('the directory of file:', () => {
  const replacements = ({ warn }: ReturnType<typeof loggerOf>) => warn.mock.calls.filter(([, message]) => message.includes('replaced'));

  /** Writes enough for several snapshots of a small tree. */
  async function churn(client: Client): Promise<void> {
    await client.ensurePath('/a');
    for (let i = 0; i < 1_000; i++) await client.setData('/a', new Uint8Array(30_000));
  }

  test.each([
    { kept: 'the long log', options: OPEN, expected: 'granted' },
    { kept: 'a length of 0', options: { ...OPEN, historyBytesMin: 0 }, expected: 'TOO_OLD' },
  ])('keeps $kept under a host without options', async ({ options, expected }) => {
    const where = `file:${folder()}`;
    let cursor: string;
    {
      await using service = await openEnsemble(where, options);
      ({ cursor } = await first(await service.connect(), '/', 'NOW'));
    }
    await using script = await openEnsemble(where);
    const client = await script.connect();
    await churn(client);
    expect(await outcome(client, cursor)).toBe(expected);
  });

  test("gives a guest's options to the running host, and keeps them when the host changes", async () => {
    const [where, logger] = [`file:${folder()}`, loggerOf()];
    await using host = await openEnsemble(where);
    const early = await host.connect();
    expect(await outcome(early)).toBe('NO_AUTH');
    await using plain = await openEnsemble(where);
    const client = await plain.connect();
    {
      await using guest = await openEnsemble(where, { ...OPEN, logger });
      expect(await outcome(await guest.connect())).toBe('granted');
    }
    const { cursor } = await first(early, '/', 'NOW');
    await churn(early);
    await host.close();
    expect(await outcome(client, cursor)).toBe('granted');
    expect(replacements(logger)).toEqual([]);
  });

  test('ends a grant for open sessions, says so, and does not get it back from a host that had it', async () => {
    const [where, logger] = [`file:${folder()}`, loggerOf()];
    await using host = await openEnsemble(where, OPEN);
    await using next = await openEnsemble(where, { ...OPEN, logger });
    const client = await next.connect();
    expect(await outcome(client)).toBe('granted');
    expect(replacements(logger)).toEqual([]);
    {
      await using guest = await openEnsemble(where, { changeReaders: {}, logger });
      await guest.connect();
    }
    expect(await outcome(client)).toBe('NO_AUTH');
    expect(replacements(logger)).toMatchObject([[{ option: 'changeReaders' }, expect.any(String)]]);
    await host.close();
    expect(await outcome(client)).toBe('NO_AUTH');
  });

  test('keeps the option that a process leaves out, in a private file that Git ignores', async () => {
    const directory = folder();
    const file = join(directory, 'history.options');
    await (await openEnsemble(`file:${directory}`)).close();
    expect(readdirSync(directory)).not.toContain('history.options');
    for (const options of [{ historyBytesMin: 7 }, OPEN]) await (await openEnsemble(`file:${directory}`, options)).close();
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual({ ...OPEN, historyBytesMin: 7 });
    expect(readdirSync(directory)).toContain('.gitignore');
    if (IS_POSIX) expect(statSync(file).mode & 0o777).toBe(0o600);
  });

  test('saves no invalid option', async () => {
    const directory = folder();
    await expect(openEnsemble(`file:${directory}`, { changeReaders: { '/a': [] } })).rejects.toThrow('at least one entry');
    expect(readdirSync(directory)).toEqual([]);
  });

  test('has a damaged file reported by a running host, and refused by a new one, without its text', async () => {
    const [directory, logger] = [folder(), loggerOf()];
    const advice = /history\.options is damaged: delete it[^"]*$/;
    {
      await using host = await openEnsemble(`file:${directory}`, { ...OPEN, logger });
      await host.connect();
      writeFileSync(join(directory, 'history.options'), `{"changeReaders": x"${HASH}`);
      expect(await outcome(await host.connect())).toBe('granted');
      await vi.waitFor(() => expect(logger.error).toHaveBeenCalledWith(expect.anything(), expect.stringMatching(advice)));
    }
    await expect(openEnsemble(`file:${directory}`, { logger })).rejects.toThrow(advice);
  });
});

describe('zoo.cfg', () => {
  const LINE = `quorate.changeReaders./a=digest:USER:${HASH}:r`;

  test('has a line for each subtree, and the length of the log', () => {
    expect(cfgOf('').changeReaders).toBeUndefined();
    expect(cfgOf(`quorate.changeReaders./=world:anyone:r\n${LINE},ip:10.0.0.0/8:r\nquorate.historyBytesMin=4294967296`)).toMatchObject({
      changeReaders: { '/': READ_ACL_UNSAFE, '/a': [{ id: { id: digestId(LOGIN) } }, { id: { scheme: 'ip' } }] },
      historyBytesMin: 2 ** 32,
    });
  });

  test.each([
    ['quorate.historyBytesMin=4294967297', 'from 0 to 4294967296'],
    [LINE.replace('./a', ''), 'must end in the path'],
    [LINE.replace('/a', 'a'), 'must end in the path'],
    [LINE.replace('/a', '/a/'), 'the path of a subtree'],
    [LINE.replace('/a', '/a b'), 'with \\ before each blank'],
    [LINE.replace('/a', '/a:b'), 'with \\ before each blank'],
    [LINE.replace(/:r$/, ''), 'entry 1 of the ACL must be'],
    [LINE.replace(/:r$/, ':w'), 'the permission READ'],
    [LINE.replace(HASH, 'PLAIN'), 'must be user:hash'],
    [`${LINE.replace('=', '="')}"`, 'the quotes around'],
    [`zookeeper.${LINE}`, 'it would grant access'],
    ['quorate.changeReaders./a=', 'entry 1 of the ACL must be'],
  ])('refuses %s, and repeats no secret', (line, fault) => {
    expect(() => cfgOf(line)).toThrow('zoo.cfg:3: ');
    expect(() => cfgOf(line)).toThrow(fault);
    for (const secret of [HASH, 'PLAIN']) expect(() => cfgOf(line)).not.toThrow(secret);
  });

  test('has its grants shown neither by conf nor by the admin port', async () => {
    const { changeReaders } = cfgOf(LINE);
    const ports = { client: { port: 0 }, admin: { port: 0, unrestricted: true } };
    await using server = await startServer({ memory: true, changeReaders, words: ['*'], ...ports });
    await server.ready();
    const hosts = server.clientAddress as string;
    const conf = await askWord(tcpConnector(hosts), 0, 'conf');
    const admin = await (await fetch(`http://${server.adminAddress}/commands/configuration`)).text();
    for (const text of [conf, admin]) expect(text).toMatch(/tick_?time/i);
    expect(conf + admin).not.toContain(HASH);
  });
});
