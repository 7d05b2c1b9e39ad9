/**
 * `npm run check others` runs the test suites of ZooKeeper's C client (`zktest-mt`) and of the Go
 * client, against Quorate and against Apache ZooKeeper 3.8. It takes about twenty minutes.
 *
 *     --only c --server ours   one suite against one kind of server
 *     --sources DIR            the cache of their sources; default ~/.cache/quorate-others
 *
 * The suites use fixed ports and kill any process that listens there. So they run in their own
 * namespaces, which needs root. They also need Debian's `zookeeper default-jre-headless golang-go
 * golang-github-samuel-go-zookeeper-dev libcppunit-dev libtool automake pkg-config g++ make
 * dpkg-dev`.
 *
 * Exits with 1 if a test passes against Apache and fails against Quorate.
 */
import { spawn } from 'node:child_process';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';

const HERE = import.meta.dirname;
const GO_PACKAGE = 'github.com/samuel/go-zookeeper/zk';
/**
 * The suites that use a server, except reconfiguration: it needs a server with the sid 0.
 */
const C_SUITES = ['simpleSystem', 'multi', 'clientretry', 'readOnly', 'logClientEnv'].map((name) => `Zookeeper_${name}`);

/** The result of each test by name: true if it passed. */
type Outcomes = Map<string, boolean>;

interface Suite {
  /** The command that builds the tests in `$SOURCES`. */
  readonly build: string;
  readonly run: string;
  outcomesOf(output: string): Outcomes;
}

const suites: Readonly<Record<string, Suite>> = {
  c: {
    build: `'${HERE}/build-c-tests.sh' "$SOURCES"`,
    run: `cd "$SOURCES/zookeeper/zookeeper-client/zookeeper-client-c"; for suite in ${C_SUITES.join(' ')}; do timeout 1200 ./zktest-mt $suite; done`,
    outcomesOf(output) {
      const outcomes: Outcomes = new Map();
      let name = '';
      // The library's log output can appear between a test's name and its result.
      for (const [, begun, ended] of output.matchAll(/^(Zookeeper_\w+?::test\w+?)(?=Log Message|\W)|elapsed \d+ : (\w+)/gm)) {
        if (begun !== undefined) outcomes.set((name = begun), false);
        else outcomes.set(name, ended === 'OK');
      }
      return outcomes;
    },
  },
  go: {
    build: `'${HERE}/copy-go-tests.sh' "$SOURCES"`,
    run: `GO111MODULE=off GOPATH="$SOURCES/gopath" GOCACHE="$SOURCES/go" go test -v -timeout 20m ${GO_PACKAGE}`,
    outcomesOf: (output) =>
      new Map([...output.matchAll(/^=== RUN\s+(\S+)/gm)].map(([, name = '']) => [name, output.includes(`--- PASS: ${name} `)])),
  },
};

const SERVERS = ['apache', 'ours'] as const;

/** Runs a script and returns its output. If isolated, it has its own ports, processes and /tmp. */
function run(script: string, env: NodeJS.ProcessEnv, { isolated }: { readonly isolated: boolean }): Promise<string> {
  const namespaces = ['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const [file = '', ...args] = [...(isolated ? namespaces : []), 'sh', '-c'];
  const lines = isolated ? `ip link set lo up && mount -t tmpfs tmpfs /tmp && cd "$SOURCES" && ${script}` : script;
  const child = spawn(file, [...args, lines], { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    // Failed tests are found in the output, not by the exit status.
    child.once('close', (code) =>
      isolated || code === 0 ? resolve(output) : reject(new RangeError(`${script}: ${output.slice(-2_000)}`)),
    );
  });
}

async function main(): Promise<boolean> {
  const { values } = parseArgs({ options: { only: { type: 'string' }, server: { type: 'string' }, sources: { type: 'string' } } });
  const { only, server, sources = join(homedir(), '.cache', 'quorate-others') } = values;
  if (only !== undefined && !(only in suites)) throw new RangeError(`--only is c or go, not "${only}"`);
  if (server !== undefined && !SERVERS.some((name) => name === server)) throw new RangeError(`--server is ours or apache, not "${server}"`);
  if (sources.startsWith('/tmp')) throw new RangeError('--sources must not be under /tmp, because the tests get a private /tmp');
  // The checkout may be under /tmp too, so the tests get a copy of all that they need.
  await mkdir(join(sources, 'bin'), { recursive: true });
  await copyFile(join(HERE, 'java'), join(sources, 'bin', 'java'));
  const quorate = await bundle(new URL('../../../packages/cli/src/bin.ts', import.meta.url), { folder: sources });
  let good = true;
  for (const [name, suite] of Object.entries(suites)) {
    if (only !== undefined && only !== name) continue;
    await run(suite.build, { SOURCES: sources }, { isolated: false });
    const found = new Map<string, Outcomes>();
    for (const maker of SERVERS) {
      if (server !== undefined && server !== maker) continue;
      const env = { SOURCES: sources, PATH: `${sources}/bin:${process.env['PATH']}`, ...(maker === 'ours' && { QUORATE: quorate }) };
      const output = await run(suite.run, env, { isolated: true });
      await writeFile(join(sources, `${name}-${maker}.log`), output);
      const outcomes = suite.outcomesOf(output);
      found.set(maker, outcomes);
      const failed = [...outcomes].filter(([, passed]) => !passed).map(([test]) => test);
      console.log(
        `${name}, ${maker}: ${outcomes.size - failed.length} of ${outcomes.size} pass${failed.map((test) => `\n  not ${test}`).join('')}`,
      );
      if (outcomes.size === 0) good = false;
    }
    for (const [test, passed] of found.get('apache') ?? []) if (passed && found.get('ours')?.get(test) === false) good = false;
  }
  return good;
}

await command(main);
