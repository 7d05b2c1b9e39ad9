// `npm run check engines` checks that a seed has the same trace on this Node and on the oldest.
//
//     npm run check engines                                          seeds 1 to 3 of each level
//     npm run check engines -- --seeds 60 --from 100 --node newest   other seeds, another Node
//
// Exits with 1 if a trace differs.
import { spawn } from 'node:child_process';
import { parseArgs } from 'node:util';
import { fetchNode } from '../../harness/node-versions.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '3' },
    from: { type: 'string', default: '1' },
    node: { type: 'string', default: 'oldest' },
  },
});

const other = fetchNode(values.node);

/**
 * Returns the simulator's trace hashes on an engine, one line per seed.
 * @param {string} engine the path of a Node
 * @param {string} level
 */
function hashes(engine, level) {
  const simulator = ['--import', './scripts/from-source.mjs', 'checks/simulated/sim/main.ts', '--hashes'];
  return output([engine, ...simulator, '--level', level, '--seeds', values.seeds, '--from', values.from]);
}

/**
 * Runs a command and returns its output.
 * @param {string[]} command
 * @returns {Promise<string>}
 */
function output([file = '', ...args]) {
  const child = spawn(file, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (chunk) => {
    text += chunk;
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (status) => (status === 0 ? resolve(text) : reject(new Error(`${file} has ended with status ${status}`))));
  });
}

const version = (await output([other, '--version'])).trim();
for (const level of ['zab', 'server']) {
  const [here, there] = await Promise.all([hashes(process.execPath, level), hashes(other, level)]);
  const lines = here.trim().split('\n');
  if (here !== there || lines.length !== Number(values.seeds)) {
    console.error(`Node ${process.version}:\n${here}\nNode ${version}:\n${there}\nThe traces differ.`);
    process.exit(1);
  }
  console.log(`${lines.join('\n')}\n${lines.length} traces are the same on Node ${process.version} and ${version}`);
}
