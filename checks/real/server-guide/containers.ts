/** Runs each service of compose.yaml on its own machine, as Docker Compose would. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { parse, parseAllDocuments } from 'yaml';
import { type Image, NODE_UID } from './image.ts';
import { buildMachines, type Machine } from './machines.ts';

const CHECK_EVERY_MS = 500;

export interface Files {
  readonly compose: string;
  readonly kubernetes: string;
}

/** Checks that the servers become healthy, serve, pass the preStop hook and exit cleanly. */
export async function tryContainers(image: Image, files: Files): Promise<void> {
  assert.equal(image.user, 'node', 'the image does not run as root');
  const { services } = parse(readFileSync(files.compose, 'utf8'), { merge: true });
  const containers = buildMachines(
    Object.entries<{ readonly environment: Record<string, string> }>(services).map(([name, { environment }]) => {
      // One container must become healthy without an admin port.
      const admin = { ZOO_ADMINSERVER_ENABLED: name !== 'zoo3' };
      const env = Object.fromEntries(Object.entries({ ...image.env, ...environment, ...admin }).map(([key, value]) => [key, `${value}`]));
      return { name, content: image.root, env, uid: NODE_UID };
    }),
  );
  const run = (container: Machine, command: readonly string[]): Promise<string> =>
    container.run(`cd ${image.workdir}; exec ${quoted(command)}`);
  const servers = containers.map((container) => {
    const server = container.start(`cd ${image.workdir}; exec ${quoted(image.command)}`);
    for (const output of [server.stdout, server.stderr]) output?.on('data', (data) => process.stdout.write(`${container.name}: ${data}`));
    return { server, ended: new Promise((resolve) => server.once('exit', resolve)) };
  });

  const isHealthy = (container: Machine): Promise<boolean> =>
    run(container, image.healthCheck).then(
      () => true,
      () => false,
    );
  for (const [index, container] of containers.entries()) {
    while (!(await isHealthy(container))) {
      assert.equal(servers[index]?.server.exitCode, null, `the server of ${container.name} has ended`);
      await setTimeout(CHECK_EVERY_MS);
    }
  }
  console.log('all are healthy');

  const hosts = containers.map(({ name }) => `${name}:2181`).join(',');
  const [first, ...others] = containers as [Machine, ...Machine[]];
  assert.equal(await run(first, ['quorate', 'shell', '-server', hosts, 'create', '/hello', 'world']), 'Created /hello\n');
  for (const other of others) assert.equal(await run(other, ['quorate', 'shell', 'get', '/hello']), 'world\n');

  const objects = parseAllDocuments(readFileSync(files.kubernetes, 'utf8')).map((document) => document.toJS());
  const [pod] = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  console.log(`preStop: ${await run(first, pod.lifecycle.preStop.exec.command)}`);

  for (const { server } of servers) server.kill('SIGTERM');
  assert.deepEqual(
    await Promise.all(servers.map(({ ended }) => ended)),
    servers.map(() => 0),
  );
}

function quoted(command: readonly string[]): string {
  return command.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(' ');
}
