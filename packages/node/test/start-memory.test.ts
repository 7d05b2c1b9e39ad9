/** A process must not keep what its start has read, which can be as large as all its data. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { LogStorage } from '@quorate/log';
import { defineMachine } from '@quorate/machine';
import { joinEnsemble, startMachine, startServer } from '@quorate/node';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { collectGarbage } from '../../../checks/harness/garbage.ts';

type Start = (dataDir: string, address: string) => Promise<AsyncDisposable>;

const starts: Record<string, Start> = {
  async startServer(dataDir) {
    const server = await startServer({ dataDir, autocreate: true, client: { port: 0 }, metrics: { port: 0 } });
    await server.ready();
    return server;
  },
  async joinEnsemble(dataDir, listen) {
    const { member } = await joinEnsemble({ name: 'shop', dataDir, listen, members: [listen], founders: 1, secret: 'ab'.repeat(32) });
    return member;
  },
  async startMachine(dataDir, address) {
    const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
    const member = await startMachine(counter, { sid: 1, dataDir, peers: { 1: address } });
    await member.submit('add');
    return member;
  },
};

/** Returns the lists of runs that stores recover. A spy would keep them alive. */
function watchRecoveries(): WeakRef<object>[] {
  const recovered: WeakRef<object>[] = [];
  const { recover } = LogStorage.prototype;
  onTestFinished(() => {
    LogStorage.prototype.recover = recover;
  });
  LogStorage.prototype.recover = function (done) {
    recover.call(this, (image) => {
      if (!(image instanceof Error)) recovered.push(new WeakRef(image.runs));
      done(image);
    });
  };
  return recovered;
}

test.each(Object.entries(starts))('%s lets go of the recovered image', async (_name, start) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'quorate-start-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const address = `127.0.0.1:${await freePorts(1)}`;
  await (await start(dataDir, address))[Symbol.asyncDispose]();
  const recovered = watchRecoveries();
  await using _running = await start(dataDir, address);
  await setImmediate();
  collectGarbage();
  expect(recovered.map((runs) => runs.deref() === undefined)).toEqual([true]);
});
