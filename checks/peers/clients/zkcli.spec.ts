/** Tests ZooKeeper's Java shell, from Debian's `zookeeper`, against a Quorate server process. */
import { execFile } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundle, inTemporaryFolder } from '../../harness/bundle.ts';
import { foundEnsemble, PROGRAM } from '../../harness/quorate.ts';
import type { ServerProcess } from '../../harness/server-process.ts';

const ZKCLI = '/usr/share/zookeeper/bin/zkCli.sh';
const START_MS_MAX = 30_000;
const SHELL_MS_MAX = 50_000;
const TIMEOUT_MS = 60_000;

let server: ServerProcess;
let stop: () => void;
let stopped: Promise<void>;

beforeAll(async () => {
  await new Promise<void>((resolve, reject) => {
    stopped = inTemporaryFolder(async (folder) => {
      const program = await bundle(PROGRAM, { folder });
      [server] = (await foundEnsemble({ program, folder, servers: 1, settings: [] })) as [ServerProcess];
      await server.start(START_MS_MAX);
      resolve();
      await new Promise<void>((end) => {
        stop = end;
      });
      await server.kill();
    });
    stopped.catch(reject);
  });
}, TIMEOUT_MS);

afterAll(async () => {
  stop();
  await stopped;
});

/** The output of the shell, split into answers, watch events and stderr. */
interface Said {
  readonly answers: string;
  readonly events: readonly string[];
  readonly errors: readonly string[];
}

// A second thread prints each event in two calls, so an answer can come between the two parts.
const EVENT_HEADING = '\nWATCHER::\n';
const EVENT = /\nWatchedEvent state:\w+ type:(\w+) path:(\S*)\n/g;

/**
 * Types the commands, and quits once `lastEvent` has appeared. The shell exits without waiting for
 * the thread that prints events.
 */
function type(commands: readonly string[], lastEvent: string): Promise<Said> {
  return new Promise((resolve, reject) => {
    const args = ['-waitforconnection', '-server', server.address];
    const { stdin, stdout } = execFile(ZKCLI, args, { timeout: SHELL_MS_MAX }, (error, output, errors) =>
      error === null ? resolve(said(output, errors)) : reject(new Error(`the shell failed after printing:\n${output}`, { cause: error })),
    );
    let printed = '';
    stdout?.on('data', (text: string) => {
      printed += text;
      // Closing the session causes one more event, which the exit could cut short.
      if (stdin?.writable && eventsIn(printed).includes(lastEvent)) stdin.end('printwatches off\nquit\n');
    });
    stdin?.write(`${commands.join('\n')}\n`);
  });
}

function eventsIn(stdout: string): string[] {
  return [...stdout.matchAll(EVENT)].filter(([, kind]) => kind !== 'None').map(([, kind, path]) => `${kind} ${path}`);
}

/** Separates the events, which can appear anywhere, and masks zxids and times. */
function said(stdout: string, stderr: string): Said {
  const events = eventsIn(stdout);
  const answers = stdout
    .replaceAll(EVENT_HEADING, '')
    .replace(EVENT, '')
    .replace(/^[^]*JLine support is disabled\n/, '')
    .replace(/0x1\d{8}/g, 'ZXID')
    .replace(/(?<=time = ).*/g, 'TIME');
  return { answers: answers.trim(), events, errors: stderr.split('\n').filter((line) => line !== '' && !line.startsWith('SLF4J')) };
}

test(
  'reads, writes, creates ephemerals and sequentials, watches, and reports errors',
  async () => {
    const commands = [
      ...['create /shop shoes', 'create -e -s /shop/visit- me', 'get -s /shop', 'set -v 0 /shop boots', 'set -v 0 /shop hats', 'ls -R /'],
      ...['setAcl /shop world:anyone:cdra', 'getAcl /shop', 'whoami', 'addWatch /shop', 'create /shop/sale today', 'sync /shop'],
      ...['get /nothing', 'deleteall /shop', 'ls /'],
    ];
    const { answers, events, errors } = await type(commands, 'NodeDeleted /shop');
    expect(events).toEqual(['NodeCreated /shop/sale', 'NodeDeleted /shop/sale', 'NodeDeleted /shop/visit-0000000000', 'NodeDeleted /shop']);
    expect(errors).toMatchInlineSnapshot(`
      [
        "Created /shop",
        "Created /shop/visit-0000000000",
        "version No is not valid : /shop",
        "Created /shop/sale",
        "Node does not exist: /nothing",
      ]
    `);
    expect(answers).toMatchInlineSnapshot(`
      "shoes
      cZxid = ZXID
      ctime = TIME
      mZxid = ZXID
      mtime = TIME
      pZxid = ZXID
      cversion = 1
      dataVersion = 0
      aclVersion = 0
      ephemeralOwner = 0x0
      dataLength = 5
      numChildren = 1
      /
      /shop
      /zookeeper
      /shop/visit-0000000000
      /zookeeper/config
      /zookeeper/quota
      'world,'anyone
      : cdra
      Auth scheme: User
      ip: 127.0.0.1
      Sync is OK
      [zookeeper]"
    `);
  },
  TIMEOUT_MS,
);
