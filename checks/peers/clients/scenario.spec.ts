/** Four clients run one scenario against Apache ZooKeeper and Quorate, with the same outcomes. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startApache } from '../../harness/apache.ts';
import { type Feature, runScenario, scenario } from './scenario.ts';
import { openNodeZooKeeperClient, openOurs } from './scenario-clients.ts';
import { ServedEnsemble } from './served-ensemble.ts';

let scratch: string;
beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), 'quorate-scenario-'));
  execFileSync('cc', ['-DTHREADED', '-o', join(scratch, 'scenario'), join(import.meta.dirname, 'scenario.c'), '-lzookeeper_mt']);
});
afterAll(() => rmSync(scratch, { recursive: true }));

interface Runner {
  readonly client: string;
  readonly features: readonly Feature[];
  readonly run: (steps: readonly string[], servers: string) => Promise<readonly string[]>;
}

const ALL: readonly Feature[] = ['container', 'ttl', 'sync'];

const runners: readonly Runner[] = [
  { client: 'our client', features: ALL, run: (steps, servers) => runScenario(steps, () => openOurs(servers)) },
  { client: 'node-zookeeper-client', features: [], run: (steps, servers) => runScenario(steps, () => openNodeZooKeeperClient(servers)) },
  { client: 'the C client', features: ALL, run: (steps, servers) => runProgram(join(scratch, 'scenario'), [servers], steps) },
  // Use Debian's interpreter, because another on the PATH may lack Debian's packages.
  {
    client: 'kazoo',
    features: ['sync'],
    run: (steps, servers) => runProgram('/usr/bin/python3', [join(import.meta.dirname, 'scenario.py'), servers], steps),
  },
];

/** Writes the steps to a program's stdin, and returns the lines that it prints. */
function runProgram(program: string, args: readonly string[], steps: readonly string[]): Promise<readonly string[]> {
  return new Promise((resolve, reject) => {
    let output = '';
    const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'] });
    child.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
    child.once('error', reject);
    child.once('close', () => resolve(output.trim().split('\n')));
    child.stdin.end(`${steps.join('\n')}\n`);
  });
}

const servers = [
  {
    server: 'Apache ZooKeeper 3.8.0',
    start: async () => {
      const apache = await startApache(1);
      return { connectString: `127.0.0.1:${apache.ports[0]}`, stop: () => apache.close() };
    },
  },
  { server: 'Quorate', start: () => ServedEnsemble.start({ servers: 1 }) },
  { server: 'Quorate, three servers', start: () => ServedEnsemble.start({ servers: 3 }) },
];

describe.each(servers)('$server', ({ start }) => {
  let running: { readonly connectString: string; stop(): Promise<void> };
  beforeAll(async () => {
    running = await start();
  });
  afterAll(() => running.stop());

  // The scenario cleans up after itself, so every client starts with the same tree.
  test.each(runners)('$client', async ({ run, features }) => {
    const steps = scenario(features);
    expect(await run(steps, running.connectString)).toEqual(steps);
  });
});
