/** The programs that serve the page, each as its manual says. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { dashboard } from '@quorate/dashboard';
import type { Coordinator } from '@quorate/service';
import express, { type Request } from 'express';
import Fastify, { type FastifyRequest } from 'fastify';

export interface Served extends AsyncDisposable {
  /** The address of the page. It has no final slash if the page is mounted below a path. */
  readonly url: string;
}

/** The cookie by which the two services know an administrator. */
export const ADMIN_COOKIE = { name: 'role', value: 'admin', url: 'http://127.0.0.1' };

const isAdmin = ({ headers }: Request | FastifyRequest): boolean => headers.cookie === 'role=admin';

export async function inExpress(coordinator: Coordinator): Promise<Served> {
  const app = express().use(express.json());
  app.use('/ops/quorate', dashboard(coordinator, { allow: () => true, allowChanges: (request: Request) => isAdmin(request) }));
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/ops/quorate`;
  return { url, [Symbol.asyncDispose]: async () => server.close().closeAllConnections() };
}

export async function inFastify(coordinator: Coordinator): Promise<Served> {
  const app = Fastify({ forceCloseConnections: true });
  app.all('/api/quorate*', dashboard(coordinator, { allow: () => true, allowChanges: (request: FastifyRequest) => isAdmin(request) }));
  return { url: `${await app.listen({ host: '127.0.0.1', port: 0 })}/api/quorate`, [Symbol.asyncDispose]: () => app.close() };
}

/** @param program the bundle of the `quorate` command. */
export async function byCommand(program: string, hosts: string, options = ['--allow-changes']): Promise<Served> {
  const child = spawn(process.execPath, [program, 'ui', hosts, ...options], { stdio: ['ignore', 'pipe', 'inherit'] });
  const stop = (): void => void child.kill();
  process.on('exit', stop);
  const ended = once(child, 'exit');
  const [line] = await once(child.stdout, 'data');
  return {
    url: String(line).trim(),
    [Symbol.asyncDispose]: async () => {
      stop();
      await ended;
    },
  };
}
