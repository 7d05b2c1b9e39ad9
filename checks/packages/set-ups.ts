/** The installed package in programs that replace globals, load it twice, or lose their files. */
import { cpSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { freePorts } from '../harness/free-ports.ts';

const BLUEBIRD = JSON.stringify(createRequire(import.meta.url).resolve('bluebird'));
const ZONE = JSON.stringify(createRequire(import.meta.url).resolve('zone.js/node'));

const HEAD = `
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { createRequire } from 'node:module';
const require = createRequire(import.meta.url);
const [data, ...ports] = process.argv.slice(2);
const [peer, admin, metrics, webSocket] = ports.map((port) => ({ host: '127.0.0.1', port: Number(port) }));
setTimeout(() => assert.fail('the program hangs'), 120_000).unref();
`;

/** The programs. Each prints nothing if all is well. */
export const SET_UPS = {
  'bluebird as the global Promise, an old AbortController, and bare thenables': `
globalThis.Promise = require(${BLUEBIRD});
globalThis.AbortSignal = class extends EventTarget {};
globalThis.AbortController = class { signal = new AbortSignal(); abort() {} };
const later = (value) => ({ then: (resolve) => void setImmediate(resolve, value) });
const failing = () => ({ then: (_, reject) => void setImmediate(reject, new Error('no')) });
const schema = { '~standard': { version: 1, vendor: 'own', validate: (value) => later({ value }) } };
for (const { openCoordinator } of [require('quorate/service'), await import('quorate/service')]) {
  const coordinator = await openCoordinator('memory', { logger: { info() {}, warn() {}, error() {} } });
  const queue = await coordinator.queue('mails', schema);
  queue.work(({ data }) => (data === 1 ? later(data) : failing()), { attempts: 1 });
  assert.equal(await queue.run(1), 1);
  await assert.rejects(queue.run(2));
  const limiter = coordinator.limiter('api', { atOnce: 1 });
  for (const call of [(task) => coordinator.locks.request('a', task), (task) => limiter.run(task)]) {
    assert.equal(await call(() => later(1)), 1);
    await assert.rejects(call(failing), { message: 'no' });
  }
  const value = await coordinator.value('count', schema, { initial: 1 });
  assert.equal(await value.update((count) => later(count + 1)), 2);
  await coordinator.close();
}`,

  'zone.js, with a schema that answers later and one that answers at once': `
require(${ZONE});
const { Ensemble } = await import('quorate');
const { openCoordinator } = await import('quorate/service');
const check = (value) => (value > 0 ? { value } : { issues: [{ message: 'too low' }] });
for (const validate of [async (value) => check(value), check]) {
  const schema = { '~standard': { version: 1, vendor: 'own', validate } };
  const ensemble = await Ensemble.start({ servers: 1 });
  const coordinator = await openCoordinator(ensemble);
  const queue = await coordinator.queue('mails', schema);
  queue.work(({ data }) => data);
  assert.equal(await queue.run(1), 1);
  await assert.rejects(queue.add(0), /too low/);
  await assert.rejects((await ensemble.connect()).value('/count', schema).create(0), /too low/);
  await coordinator.close();
  await ensemble.close();
}`,

  'parts from both import and require': `
const { LogStorage } = await import('quorate/log');
const { FileDisk } = require('quorate/node');
const { realClock: clock } = require('quorate/ports');
const stores = [1, 2].map(() => new LogStorage({ disk: FileDisk.open(data), clock }));
const recover = (store) => new Promise((resolve) => store.recover(resolve));
assert.deepEqual((await recover(stores[0])).runs, []);
assert.equal((await recover(stores[1])).code, 'LOCKED');
for (const store of stores) store.close();

const { openCoordinator } = await import('quorate/service');
const ensemble = await require('quorate').Ensemble.start({ servers: 1 });
const both = await Promise.all([openCoordinator(ensemble), openCoordinator(ensemble)]);
// One of the two multis that found the queue fails.
await Promise.all(both.map(async (each) => (await each.queue('mails')).add(1)));
for (const each of [...both, ensemble]) await each.close();`,

  'a release that is deleted before its guests take over': `
const { openCoordinator } = await import('quorate/service');
const listen = '127.0.0.1:' + peer.port;
const join = { name: 'shop', dataDir: data + '/join', listen, members: [listen], founders: 1, server: { admin, metrics, webSocket } };
const pairs = [];
const options = { sessionTimeoutMs: 30_000, logger: { info() {}, warn() {}, error: console.error } };
for (const where of [{ join }, 'file:' + data + '/file']) pairs.push([await openCoordinator(where, options), await openCoordinator(where, options)]);
rmSync(process.cwd(), { recursive: true });
for (const [host] of pairs) await host.close();
for (const [, guest] of pairs) await (await guest.queue('mails')).add(1);
for (const path of [admin.port + '/dashboard/', metrics.port + '/metrics']) assert.equal((await fetch('http://127.0.0.1:' + path)).status, 200, path);
for (const [, guest] of pairs) await guest.close();`,
};

/** The files that those programs load. */
const INSTALLED = ['quorate/package.json', 'quorate/dist', 'croner', 'ws', 'prom-client', 'tdigest', 'bintrees', '@opentelemetry/api'];

/** Runs a program in a directory of its own, and returns what it has printed. */
export async function trySetUp(project: string, work: string, program: string): Promise<string> {
  const folder = mkdtempSync(join(work, 'set-up-'));
  const release = join(folder, 'release');
  const filter = (path: string): boolean => !/(?:types|\.map)$/.test(path);
  mkdirSync(release);
  for (const path of INSTALLED)
    cpSync(join(project, 'node_modules', path), join(release, 'node_modules', path), { recursive: true, filter });
  writeFileSync(join(release, 'main.mjs'), HEAD + program);
  return run(release, process.execPath, 'main.mjs', join(folder, 'data'), ...(await freePorts(4)).map(String));
}
