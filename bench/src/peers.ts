/**
 * Runs other consensus libraries, each in its own process. Missing npm packages are installed. Any
 * other missing library is reported and skipped.
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { Contender } from './machines/group.js';
import type { Contestant } from './zab.js';

// This file is run from bench/dist.
export const peersFolder = fileURLToPath(new URL('../peers/', import.meta.url));
const built = fileURLToPath(new URL('./', import.meta.url));

/** Another Python on the PATH would not see Debian's packages. */
const DEBIAN_PYTHON = '/usr/bin/python3';

const RAFT_PACKAGES = ['@coaty/consensus.raft@1.0.0', 'skiff-algorithm@0.8.2'];

/** Starts the available peers, and prints how to get the others. */
export async function findPeers(): Promise<Contestant[]> {
  const etcdRaft = await startEtcdRaft(['plain', 'encoded', 'batched']);
  const ofNpm = installPackages(RAFT_PACKAGES, peersFolder) ? ['coaty-raft', 'skiff'] : [];
  return [...etcdRaft, ...(await startPeers(ofNpm.map((peer) => [process.execPath, `${built}peers/${peer}.js`, peersFolder])))];
}

/** Starts these variants of etcd/raft, or prints how to get it. */
export function startEtcdRaft(variants: readonly ('plain' | 'encoded' | 'batched')[]): Promise<Contestant[]> {
  return startPeers(buildGo('etcd-raft', 'golang-etcd-server-dev') ? variants.map((variant) => [`${built}etcd-raft`, variant]) : []);
}

async function startPeers(commands: readonly (readonly string[])[]): Promise<Contestant[]> {
  const peers = await Promise.all(commands.map(([command = '', ...args]) => startPeer(command, args)));
  return peers.filter((peer) => peer !== undefined);
}

/** Returns the available peers of a replicated machine, and prints how to get the others. */
export function findMachinePeers(): Contender[] {
  const peers: Contender[] = [];
  if (buildGo('hashicorp-raft', 'golang-github-hashicorp-raft-boltdb-dev'))
    peers.push({ name: 'hashicorp/raft with Bolt', command: [`${built}hashicorp-raft`] });
  if (spawnSync(DEBIAN_PYTHON, ['-c', 'import pysyncobj']).status !== 0)
    console.log("\nPySyncObj is left out: it needs Debian's package python3-pysyncobj.");
  else
    for (const variant of ['single', 'batched', 'flushed'])
      peers.push({
        name: `PySyncObj, ${variant}`,
        neverFlushes: variant !== 'flushed',
        isForSingleCommands: variant === 'single',
        command: [DEBIAN_PYTHON, `${peersFolder}pysyncobj/main.py`, variant],
      });
  return peers;
}

/** Builds from the sources of a Debian package in GOPATH mode, so nothing is downloaded. */
function buildGo(folder: string, debianPackage: string): boolean {
  const go = spawnSync('go', ['build', '-o', `${built}${folder}`, '.'], {
    cwd: `${peersFolder}${folder}`,
    env: { ...process.env, GO111MODULE: 'off', GOPATH: '/usr/share/gocode', GOTOOLCHAIN: 'local' },
    encoding: 'utf8',
  });
  if (go.status === 0) return true;
  console.log(`\n${folder} is left out: it needs Debian's packages golang-go and ${debianPackage}.\n${go.error?.message ?? go.stderr}`);
  return false;
}

/** Returns true if a program runs, and otherwise prints how to get it. */
export function isInstalled(program: string, debianPackage: string): boolean {
  if (spawnSync(program, ['--version']).status === 0) return true;
  console.log(`\n${program} is left out: it needs Debian's package ${debianPackage}.`);
  return false;
}

/** Installs npm packages unless the folder has them. Returns false if that fails. */
export function installPackages(packages: readonly string[], folder: string): boolean {
  if (packages.every((name) => existsSync(`${folder}node_modules/${name.replace(/@[^@]*$/, '')}`))) return true;
  console.log(`\nInstalling ${packages.join(' and ')} …`);
  const options = ['--no-save', '--no-package-lock', '--ignore-scripts', '--no-audit', '--no-fund', '--prefix', folder];
  const npm = spawnSync('npm', ['install', ...options, ...packages], { encoding: 'utf8', shell: process.platform === 'win32' });
  if (npm.status === 0) return true;
  console.log(`${packages.join(' and ')} are left out: npm could not install them.\n${npm.error?.message ?? npm.stderr}`);
  return false;
}

/**
 * Starts a process that prints its name, and answers each line "BYTES OUTSTANDING MS" with a rate.
 * If it exits early, it prints the reason itself.
 */
async function startPeer(command: string, args: readonly string[]): Promise<Contestant | undefined> {
  const child = spawn(command, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  child.stdin.on('error', () => {});
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const name = await lines.next();
  if (name.done === true) return undefined;
  return {
    name: name.value,
    measure: async (bytes, outstanding, timeMs) => {
      child.stdin.write(`${bytes} ${outstanding} ${Math.ceil(timeMs)}\n`);
      const rate = await lines.next();
      return rate.done === true ? undefined : Number(rate.value);
    },
    close: () => child.stdin.end(),
  };
}
