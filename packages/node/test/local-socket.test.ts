/** Local sockets behave alike on all systems, and those of Windows keep other users out. */
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readdirSync, unlinkSync, writeFileSync } from 'node:fs';
import { connect, createServer, Socket } from 'node:net';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { followHost, HostMonitor } from '@quorate/embedded/internal';
import { realClock } from '@quorate/ports';
import {
  closeServer,
  connectLocal,
  LockedDirectory,
  listenLocal,
  nameOf,
  newPipe,
  type OwnSocket,
  type Pipe,
  readPipeFile,
  STRANGERS_MAX,
  track,
  writePipeFile,
} from '@quorate/system/internal';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { pretendSystem } from './support/other-system.ts';
import { StrictWindows } from './support/strict-windows.ts';

const DEEP = 'deep'.repeat(30);

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

async function listen(path: string, onSocket = (socket: Socket): unknown => socket.end('welcome').resume()): Promise<OwnSocket> {
  const own = await listenLocal(path, (socket) => onSocket(socket.on('error', () => {})));
  onTestFinished(() => own.close());
  return own;
}

/** Sends a request. Returns `connect`, or the code of the error. */
async function dial(path: string): Promise<string | undefined> {
  const stream = connectLocal(path);
  stream.write('request');
  try {
    await once(stream, 'connect');
    return 'connect';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  } finally {
    stream.destroy();
  }
}

describe.each<NodeJS.Platform>(IS_POSIX ? ['darwin', 'win32'] : ['win32'])('in a deep folder on %s', (platform) => {
  function newPath(): string {
    const folder = join(pretendSystem(platform), DEEP);
    mkdirSync(folder);
    return join(folder, 'clients');
  }

  test('a socket carries more than its buffers hold, in both directions', async () => {
    const [path, bytes] = [newPath(), randomBytes(2 ** 21)];
    await listen(path, (socket) => {
      let count = 0;
      socket.on('data', (chunk) => {
        count += chunk.length;
        socket[count < bytes.length ? 'write' : 'end'](chunk);
      });
    });
    const stream = connectLocal(path);
    stream.write(bytes);
    expect((await buffer(stream)).equals(bytes)).toBe(true);
  });

  test('a path has one listener, and is gone after the close', async () => {
    const path = newPath();
    const own = await listen(path);
    await expect(listen(path)).rejects.toMatchObject({ code: 'EADDRINUSE' });
    expect(await text(connectLocal(path))).toBe('welcome');
    await own.close();
    expect([await dial(path), readdirSync(DEEP)]).toEqual(['ENOENT', []]);
  });

  test("a listener does not remove its successor's socket", async () => {
    const path = newPath();
    const first = await listen(path);
    unlinkSync(path);
    const second = await listen(path);
    expect([first.isAt(), second.isAt()]).toEqual([false, true]);
    await first.close();
    expect(await dial(path)).toBe('connect');
  });

  test('a directory has one holder at a time', async () => {
    const path = newPath();
    if (platform === 'win32') new StrictWindows();
    const first = await LockedDirectory.open(path);
    await expect(LockedDirectory.open(path)).rejects.toMatchObject({ code: 'LOCKED' });
    await first.release();
    await (await LockedDirectory.open(path)).release();
  });
});

test.runIf(IS_POSIX)('a long path needs a temporary folder, and leaves nothing in it', async () => {
  pretendSystem('darwin');
  mkdirSync(DEEP);
  const path = join(DEEP, 'clients');
  vi.stubEnv('TMPDIR', 'temporary');
  await expect(listen(path)).rejects.toThrow('set TMPDIR');
  expect(await dial(path)).toBe('ENAMETOOLONG');
  mkdirSync('temporary');
  expect(await dial(path)).toBe('ENOENT');
  await listen(path);
  expect([await dial(path), readdirSync('temporary')]).toEqual(['connect', []]);
  vi.stubEnv('TMPDIR', DEEP);
  expect(await dial(path)).toBe('connect');
});

describe('a pipe of Windows', () => {
  const endedPid = (): number => spawnSync(process.execPath, ['--version']).pid;

  /** Writes the file `clients`, and lets another program have its pipe. Returns what it hears. */
  async function standIn(pid: number, onSocket: (socket: Socket, pipe: Pipe) => unknown): Promise<string[]> {
    pretendSystem('win32');
    const [pipe, sockets, heard] = [{ ...newPipe(), pid }, new Set<Socket>(), [] as string[]];
    writePipeFile('clients', pipe);
    const server = createServer((socket) => {
      socket.on('error', () => {}).on('data', (chunk) => heard.push(String(chunk)));
      onSocket(track(sockets, socket), pipe);
    });
    await once(server.listen(nameOf(pipe)), 'listening');
    onTestFinished(() => closeServer(server, sockets));
    return heard;
  }

  test('says nothing to a caller without the password', async () => {
    pretendSystem('win32');
    const onSocket = vi.fn();
    await listen('clients', onSocket);
    const pipe = readPipeFile('clients') as Pipe;
    for (const guess of ['', pipe.id, pipe.ownerPassword, pipe.callerPassword.slice(0, -1)])
      expect(await text(connect(nameOf(pipe)).end(guess))).toBe('');
    expect(onSocket).not.toHaveBeenCalled();
  });

  test('drops the oldest of too many silent callers, and serves on', async () => {
    pretendSystem('win32');
    const own = await listen('clients');
    const heard: Promise<string>[] = [];
    while (heard.length < STRANGERS_MAX) {
      const socket = connect(nameOf(readPipeFile('clients') as Pipe));
      heard.push(text(socket));
      await once(socket, 'connect');
    }
    expect(await text(connectLocal('clients'))).toBe('welcome');
    expect(await heard[0]).toBe('');
    await own.close();
    expect((await Promise.all(heard)).join('')).toBe('');
  });

  test('refuses if it has ended, or if its file is a copy or is not whole', async () => {
    pretendSystem('win32');
    await listen('clients');
    copyFileSync('clients', 'copy');
    writePipeFile('ended', newPipe());
    writeFileSync('empty', '');
    for (const path of ['copy', 'ended', 'empty']) expect(await dial(path), path).toBe('ECONNREFUSED');
  });

  test.each<[string, (socket: Socket, pipe: Pipe) => unknown]>([
    ['is silent', () => {}],
    ['hangs up', (socket) => socket.destroy()],
    ['has read the file', (socket, pipe) => socket.write(pipe.ownerPassword)],
  ])("counts as dead if a program has taken a dead owner's name, and %s", async (_, onSocket) => {
    const heard = await standIn(endedPid(), onSocket);
    expect([await dial('clients'), heard]).toEqual(['ECONNREFUSED', []]);
  });

  test('sends no request to a program that has the name and the pid, but not the password', async () => {
    const heard = await standIn(process.pid, (socket) => socket.pipe(socket));
    const stream = connectLocal('clients');
    stream.write('request');
    await expect(text(stream)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
    expect(heard.join('')).toBe(readPipeFile('clients')?.callerPassword);
  });

  test('counts as alive while its owner is blocked', async () => {
    await standIn(process.pid, () => {});
    expect(await dial('clients')).toBe('connect');
  });

  test('tells a guest that may only read it whose it is', async () => {
    await standIn(process.pid, () => {});
    // Node ends the writing side of such a connection before it emits `connect`.
    const { connect: realConnect } = Socket.prototype;
    vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket, ...args) {
      return realConnect.apply(
        this.once('connect', () => this.end()),
        args,
      );
    });
    const monitor = new HostMonitor({ purpose: 'file:', clock: realClock, onStatus() {}, onSilence() {} });
    onTestFinished(() => monitor.forget());
    await expect(followHost('clients', monitor, new AbortController().signal)).rejects.toThrow(
      `process ${process.pid}, which runs as another user`,
    );
  });
});
