import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineMachine } from '@quorate/machine';
import { describe, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { joinEnsemble, listen, startMachine, startServer } from '../src/index.js';

const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

function temporaryDirectory(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-logger-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function freeAddress(): Promise<string> {
  return `127.0.0.1:${(await freePorts(1))[0]}`;
}

describe('the option logger', () => {
  function recorder() {
    const messages: string[] = [];
    const note = (_: object, message: string) => void messages.push(message);
    return { messages, option: { logger: { info: note, warn: note, error: note } } };
  }

  test('gets the lines of startServer', async () => {
    const { messages, option } = recorder();
    await using _server = await startServer({ memory: true, client: false, ...option });
    expect(messages).toContain('listening');
  });

  test('gets the lines of joinEnsemble, and those of its server', async () => {
    const { messages, option } = recorder();
    const address = await freeAddress();
    const alone = { name: 'shop', listen: address, members: [address], founders: 1, handleSigterm: false };
    await using _joined = await joinEnsemble({ ...alone, dataDir: temporaryDirectory(), ...option });
    expect(messages).toEqual(expect.arrayContaining([expect.stringMatching(/found/), 'listening']));
  });

  test('gets the lines of startMachine', async () => {
    const { messages, option } = recorder();
    await using _member = await startMachine(counter, {
      sid: 1,
      dataDir: temporaryDirectory(),
      peers: { 1: await freeAddress() },
      ...option,
    });
    expect(messages).toContain('status');
  });

  test('gets the refusals of listen', async () => {
    const { messages, option } = recorder();
    await using server = await startServer({ memory: true, client: false });
    const listener = await listen(server, { host: '127.0.0.1', port: 0, connectionsMax: 1, ...option });
    const sockets = [0, 1].map(() => connect(listener.port, '127.0.0.1').resume());
    await Promise.race(sockets.map((socket) => once(socket, 'close')));
    for (const socket of sockets) socket.destroy();
    await listener.close();
    expect(messages).toEqual([expect.stringContaining('too many connections')]);
  });
});

test('a logger without the three methods is refused', async () => {
  await expect(startServer({ memory: true, logger: { warn() {} } as never })).rejects.toThrow('logger must have the methods info, warn');
});
