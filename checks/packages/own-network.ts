/** Runs the files of the pages about one's own network on the installed package. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transformSync } from 'esbuild';
import { NatsServer } from '../../examples/src/messaging/nats-server.ts';
import { runToEnd } from '../../scripts/run.ts';
import { freePorts } from '../harness/free-ports.ts';
import { type Block, codeBlocks } from './code-blocks.ts';
import { runBlock, saveBlocks } from './manual.ts';
import type { Load, LoadResult } from './own-network-load.ts';

const PAGE = 'docs/primitives/own-network.md';
const MACHINE_PAGE = 'docs/machines/own-network.md';
const TIMEOUT_MS = 600_000;

const blocks = (await codeBlocks()).filter(({ page }) => page === PAGE || page === MACHINE_PAGE);

/** Saves the page's files in a new folder of the project, as `runBlock` expects them. */
function savePage(project: string): string {
  const root = mkdtempSync(join(project, 'own-network-'));
  saveBlocks(root, blocks);
  return root;
}

export function tryOwnNetwork(project: string): Promise<void> {
  return runBlock(savePage(project), blocks.find(({ page, file }) => page === PAGE && file === 'main.mjs') as Block);
}

/** Tests the adapter, and runs the program that kills the processes of a machine. */
export async function tryOwnMachine(project: string): Promise<void> {
  const root = savePage(project);
  for (const name of ['medium.test.mjs', 'main.mjs'])
    await runBlock(root, blocks.find(({ page, file }) => page === MACHINE_PAGE && file === name) as Block);
}

/** Rejects if an acknowledged write is lost. */
export async function loadOwnNetwork(project: string, network: 'threads' | 'NATS' | 'TCP', load: Load): Promise<LoadResult> {
  const folder = join(savePage(project), PAGE);
  const source = readFileSync(join(import.meta.dirname, 'own-network-load.ts'), 'utf8');
  writeFileSync(join(folder, 'load.mjs'), transformSync(source, { loader: 'ts' }).code);
  await using broker = network === 'NATS' ? await NatsServer.start() : undefined;
  if (broker !== undefined) useBroker(folder, broker.address);
  const tcpPorts = network === 'TCP' ? await useTcp(folder) : undefined;
  const { status, text } = await runToEnd(folder, [process.execPath, 'load.mjs', JSON.stringify({ ...load, tcpPorts })], TIMEOUT_MS);
  assert(status === 0, `the load over ${network} ended with status ${status}:\n${text}`);
  const result: LoadResult = JSON.parse(/^\{"writes".*/m.exec(text)?.[0] as string);
  console.log(`${network}: ${result.writes} writes, ${load.kills} kills, at most ${Math.round(result.peakBytes / 2 ** 20)} MiB`);
  return result;
}

/** Replaces the medium by the page's adapter for NATS. */
function useBroker(folder: string, address: string): void {
  const library = pathToFileURL(createRequire(import.meta.url).resolve('@nats-io/transport-node'));
  const medium = `
    import library from '${library}';
    import { mediumOf as overNats } from './${blocks.find(({ code }) => code.includes('nats.publish'))?.file}';
    const nats = await library.connect({ servers: '${address}' });
    export const medium = overNats(nats);`;
  writeFileSync(join(folder, 'medium.mjs'), medium);
}

/** Replaces the server by one on TCP. Returns the client ports. */
async function useTcp(folder: string): Promise<readonly number[]> {
  const ports = await freePorts(9);
  const servers = [1, 2, 3].map((sid) => ({ sid, host: '127.0.0.1', quorumPort: ports[2 + sid], electionPort: ports[5 + sid] }));
  const configs = servers.map(({ sid }) => ({ sid, servers, dataDir: `data/${sid}`, client: { port: ports[sid - 1] } }));
  const server = `
    import { workerData } from 'node:worker_threads';
    import { startServer } from 'quorate/node';
    await startServer(${JSON.stringify(configs)}[workerData.sid - 1]);`;
  writeFileSync(join(folder, 'server.mjs'), server);
  return ports.slice(0, 3);
}
