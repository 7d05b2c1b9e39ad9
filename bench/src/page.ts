/**
 * `npm run bench page` measures every figure of docs/reference/benchmarks.md, on Node 26. Names
 * after `--` choose some of its sections. Needs Linux, the git history, the npm registry, and the
 * Debian packages of `PEERS`.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { closeSync, fdatasyncSync, openSync, writeSync } from 'node:fs';
import { availableParallelism, cpus, totalmem } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { command } from '../../checks/harness/command-line.ts';
import { NEWEST_RELEASE } from '../../checks/harness/release-table.ts';
import { built, temporaryFolder } from './compare/builds.js';
import { isOtherNode, runOnNode } from './compare/other-node.js';
import { rounded } from './compare/table.js';
import { measure } from './measure.js';

const NODE = '26';

/** Without one of these, a benchmark would leave out its peer, and the page would lack rows. */
const PEERS = [
  'zookeeper',
  'default-jdk-headless',
  'libcurator-recipes-java',
  'redis-server',
  'nats-server',
  'golang-go',
  'golang-etcd-server-dev',
  'golang-github-hashicorp-raft-boltdb-dev',
  'python3-pysyncobj',
  'gcc',
  'strace',
];

/** The main rates also stand beside those of the newest release, which shows a regression. */
const RELEASE = `--peer ${NEWEST_RELEASE}`;
const USUAL = '--rounds 7 --warmup-ms 4000';

/** The first seconds of new processes. Only a first round has them, so the command is repeated. */
const YOUNG_LOCKS = 'compare locks --locks redlock,coordinator --rounds 1 --ms 2000 --warmup-ms 0';

/** The arguments of `npm run bench` for each section. */
const SECTIONS: Readonly<Record<string, readonly string[]>> = {
  process: ['boot ensemble', `compare embedded idle ${RELEASE} --rounds 5 --warmup-ms 3000`],
  zab: ['zab --peers', 'compare zab --rounds 5'],
  changes: ['compare changes --rounds 5'],
  medium: [`compare medium ${USUAL}`],
  zookeeper: [
    `compare writes --peer zookeeper ${RELEASE} ${USUAL}`,
    `compare lists --peer zookeeper ${RELEASE} ${USUAL}`,
    `compare cloud --peer zookeeper ${USUAL}`,
    'compare start killed --peer zookeeper --rounds 3 --warmup-ms 3000',
    'compare sick --peer zookeeper --rounds 1 --warmup-ms 1000',
    'cost',
  ],
  large: [`compare large --peer zookeeper ${RELEASE} ${USUAL}`, `compare peak --peer zookeeper ${RELEASE} --rounds 3`],
  locks: [
    `compare locks --locks redlock,coordinator,lockfile,file ${RELEASE} --rounds 7 --ms 600 --warmup-ms 2000`,
    ...Array.from({ length: 3 }, () => YOUNG_LOCKS),
  ],
  recipes: ['compare recipes --rounds 5'],
  queues: [
    `compare tasks --rows rate,start --queues bullmq,file,three ${RELEASE} --rounds 5 --warmup-ms 3000`,
    'compare tasks --rows backlog,two,twenty,script,busy --rounds 5 --warmup-ms 3000',
  ],
  machines: ['machines:rates machines:waits:3 --peers --mb 10,100'],
  coordinator: [`compare weight ${RELEASE} --rounds 5`],
  memory: ['tree', 'compare sessions million --peer zookeeper --rounds 3 --warmup-ms 3000'],
  scale: ['scale'],
};

async function page(): Promise<boolean> {
  const { positionals } = parseArgs({ allowPositionals: true });
  const known = Object.keys(SECTIONS);
  const unknown = positionals.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new RangeError(`unknown section '${unknown}'; choose from ${known.join(', ')}`);
  const missing = PEERS.filter((name) => spawnSync('dpkg', ['--status', name]).status !== 0);
  if (missing.length > 0) throw new RangeError(`the page needs further packages of Debian: apt-get install ${missing.join(' ')}`);
  if (isOtherNode(NODE)) return runOnNode(NODE);
  console.log(await conditions());
  const failed: string[] = [];
  for (const name of positionals.length > 0 ? positionals : known) {
    console.log(`\n# ${name}`);
    for (const line of SECTIONS[name] ?? []) if (!run(line)) failed.push(line);
  }
  for (const line of failed) console.error(`FAILED: npm run bench -- ${line}`);
  return failed.length === 0;
}

/** Runs a benchmark in a process of its own. Returns true on success. */
function run(line: string): boolean {
  console.log(`\n## npm run bench -- ${line}`);
  const beganMs = performance.now();
  const { status } = spawnSync(process.execPath, [built('../../scripts/bench.mjs'), ...line.split(' ')], { stdio: 'inherit' });
  console.log(`\nThat took ${Math.round((performance.now() - beganMs) / 1_000)} s.`);
  return status === 0;
}

/** Describes the commit, the computer, and the disk that gets the files of the servers. */
async function conditions(): Promise<string> {
  const output = (program: string, ...args: string[]): string => execFileSync(program, args, { encoding: 'utf8' }).trim();
  const folder = temporaryFolder();
  const file = openSync(join(folder, 'flushes'), 'a');
  const flushesPerSecond = await measure(1_000, 1, () => {
    writeSync(file, new Uint8Array(100));
    fdatasyncSync(file);
  });
  closeSync(file);
  const disk = output('findmnt', '--noheadings', '--output', 'SOURCE,FSTYPE', '--target', folder);
  return [
    `Commit ${output('git', 'describe', '--always', '--dirty')} on Node ${process.versions.node}.`,
    `${availableParallelism()} cores of ${cpus()[0]?.model}, and ${rounded(totalmem() / 2 ** 30, 2)} GiB.`,
    `An append with its flush takes ${rounded(1_000 / flushesPerSecond, 2)} ms on ${disk}.`,
  ].join('\n');
}

await command(page);
