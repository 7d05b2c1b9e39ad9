/** Runs the Fastify and the NestJS example from the installed package, as three processes each. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/run.ts';
import { freePorts } from '../harness/free-ports.ts';
import { until } from '../harness/until.ts';
import { Instances } from './instances.ts';

const root = join(import.meta.dirname, '../..');

/** The packages that the examples need beside Quorate. */
export const SERVICE_DEPENDENCIES = {
  '@nestjs/common': '12',
  '@nestjs/core': '12',
  '@nestjs/platform-express': '12',
  '@types/node': '26',
  fastify: '5',
  zod: '4',
};

/** @param project a folder in which Quorate and `SERVICE_DEPENDENCIES` are installed. */
export async function tryServices(project: string): Promise<void> {
  const folder = join(project, 'services');
  cpSync(join(root, 'examples/services'), folder, { recursive: true });
  const guide = readFileSync(join(root, 'docs/service/frameworks.md'), 'utf8');
  for (const file of ['fastify.mjs', 'nest.mts'])
    assert.ok(guide.includes(readFileSync(join(folder, file), 'utf8')), `the guide shows ${file}`);
  await run(folder, process.execPath, join(root, 'node_modules/typescript/bin/tsc'));
  await Promise.all([
    tryService(join(folder, 'fastify.mjs'), join(folder, 'a')),
    tryService(join(folder, 'dist/nest.mjs'), join(folder, 'b')),
  ]);
}

async function tryService(program: string, cwd: string): Promise<void> {
  mkdirSync(cwd);
  const ports = await freePorts(3);
  using service = new Instances(program, cwd, '/ready');
  const charge = async (port: number, id: string) =>
    (await (await service.call(port, 'POST', `/customers/${id}/charge`)).json()) as Record<string, number>;
  const start = (port: number): Promise<void> => service.start(port, { REPORT_AT: '* * * * * *' });
  const reports = (): string[] => (existsSync(join(cwd, 'reports.txt')) ? readFileSync(join(cwd, 'reports.txt'), 'utf8').split('\n') : []);
  const [first, ...others] = ports as [number, number, number];
  // The first process hosts the server.
  await start(first);
  await Promise.all(others.map(start));
  const bills = await Promise.all(Array.from({ length: 60 }, (_, index) => charge(ports[index % 3] as number, 'ann')));
  assert.equal(Math.max(...bills.map(({ total }) => total as number)), 600);
  assert.ok((await service.call(first, 'PUT', '/flags', { discount: true })).ok);
  service.kill(first);
  for (const port of others) await until('the flag has arrived', async () => (await charge(port, 'bob')).price === 8);
  assert.deepEqual(await charge(others[0], 'ann'), { price: 8, total: 608 });
  const before = reports().length;
  await until('reports are sent again', () => reports().length > before + 1);
  assert.equal(new Set(reports()).size, reports().length);
  for (const port of others) await service.stop(port);
}
