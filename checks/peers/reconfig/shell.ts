/**
 * Types the same commands into Debian's zkCli.sh for each maker, and compares the output.
 *
 * Some differences in docs/reference/compatibility.md were only read from Apache's source: the
 * first version, the order of the servers, the syntax of a list, and the promotion of an observer.
 * Apache lists servers in the order of a hash table, which can differ from id 16 on. It answers
 * NEW_CONFIG_NO_QUORUM if the new quorum needs the promoted observer.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '../../harness/free-ports.ts';
import { SUPER_PROOF } from '../../harness/settings.ts';
import { until } from '../../harness/until.ts';
import { Ensemble, JVM, type Maker, type Member, type Setup } from './ensemble.ts';

const COMMITTED = 'Committed new configuration';
const BAD_ARGUMENTS = 'Arguments are not valid';
const BAD_VERSION = 'version No is not valid';
const NO_QUORUM = 'No quorum of new config is connected';
const MARSHALLING = 'MarshallingError';

/**
 * Each command, with a part of our answer. Apache's answer must be identical, unless the third
 * element gives a part of it (docs/reference/compatibility.md).
 * `{1}` is a server's line, and `{a}` an unused port.
 */
const SCRIPT: readonly (readonly [command: string, ours: string, apache?: string])[] = [
  ['config', 'server.3='],
  ['config -c', '127.0.0.1:'],
  ['config -s', 'dataVersion = -1'],
  ['getAcl /zookeeper/config', ': r'],
  ['reconfig -v 5 -add nonsense', BAD_VERSION],
  ['reconfig -add nonsense', BAD_ARGUMENTS],
  ['reconfig -members {1},server.4=127.0.0.1:{a}:{b};{c}', NO_QUORUM],
  ['reconfig -remove 9', 'Insufficient permission'],
  [`addauth digest ${SUPER_PROOF}`, ''],
  ['reconfig -remove 1,2,3', BAD_ARGUMENTS],
  ['reconfig -add server.4=127.0.0.1:{a}:{b}', BAD_ARGUMENTS],
  ['reconfig -add server.4=127.0.0.1:{a}:{a};{c}', BAD_ARGUMENTS],
  ['reconfig -add server.4=127.0.0.1:{a}:{b}:king;{c}', BAD_ARGUMENTS],
  ['reconfig -add server.4=127.0.0.1:{a}:{b}|127.0.0.1:{b}:{a};{c}', BAD_ARGUMENTS],
  ['reconfig -members {1},{2},{3},ticktime=1', BAD_ARGUMENTS],
  ['reconfig -members {1},{2},{3},group.1=1:2', BAD_ARGUMENTS],
  ['reconfig -s -add server.4=127.0.0.1:{a}:{b}:observer;{c}', ':observer;0.0.0.0:'],
  ['reconfig -v {version} -add 4=127.0.0.1:{a}:{b};127.0.0.1:{c}', COMMITTED],
  ['reconfig -remove 4', COMMITTED],
  ['reconfig -remove 9', COMMITTED],
  ['reconfig -members {1},{2},{3},group.1=3:1:2,weight.2=2', 'weight.3=1'],
  ['reconfig -remove 9', BAD_ARGUMENTS],
  ['reconfig -members {1},{2},{3},group.7=1:2:3', 'group.1=', 'group.7='],
  ['reconfig -file {file}', COMMITTED],
  ['config -s', 'aclVersion = -1'],
  ['reconfig -remove x', BAD_ARGUMENTS, MARSHALLING],
  ['reconfig -add server.4=127.0.0.1:{a}:70000;{c}', BAD_ARGUMENTS, MARSHALLING],
  ['reconfig -members server.4=127.0.0.1:{a}:{b}:observer', BAD_ARGUMENTS, MARSHALLING],
  ['reconfig -add server.255=127.0.0.1:{a}:{b}:observer;{c}', BAD_ARGUMENTS, COMMITTED],
  ['reconfig -add 4=127.0.0.1:{a}:{b}:observer;{c},5=127.0.0.1:{a}:{b}:observer;{c}', BAD_ARGUMENTS, COMMITTED],
];

/** The answer to `version`, which marks the end of the answer before it. */
const END = /ZooKeeper CLI version: .*\n/;

export async function shell(setup: Setup, makers: readonly Maker[]): Promise<void> {
  const ours = await Ensemble.run(setup, 'Quorate', answersOf);
  const theirs = makers.includes('Apache') ? await Ensemble.run(setup, 'Apache', answersOf) : undefined;
  const wrong = SCRIPT.flatMap(([command, part, apachePart], i) => {
    const [quorate = '', apache] = [ours[i], theirs?.[i]];
    const agrees = apache === undefined || (apachePart === undefined ? apache === quorate : apache.includes(apachePart));
    return agrees && quorate.includes(part) ? [] : [`> ${command}\nQuorate: ${quorate}\nApache: ${apache}`];
  });
  assert.equal(wrong.length, 0, wrong.join('\n'));
  const same = ours.filter((answer, i) => answer === theirs?.[i]).length;
  console.log(`${SCRIPT.length} commands${theirs === undefined ? '' : `: ${same} identical answers, the others differ as listed`}`);
}

async function answersOf(ensemble: Ensemble): Promise<string[]> {
  const { running, setup } = ensemble;
  const [a, b, c] = await freePorts(3);
  const ports = [...running.flatMap((member) => member.ports), a, b, c];
  const lines = Object.fromEntries(running.map((member) => [member.sid, member.line()]));
  const file = join(setup.folder, 'members');
  await writeFile(file, Object.values(lines).join('\n'));
  const values: Record<string, unknown> = { ...lines, a, b, c, file };
  const leader = await ensemble.leader();
  const zkCli = openShell(running.find((member) => member !== leader) as Member);
  try {
    await zkCli.type('sync /');
    const answers: string[] = [];
    for (const [command, expected] of SCRIPT) {
      let answer = '';
      await until('the followers are ready', async () => {
        answer = await zkCli.type(command.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name])));
        return expected === NO_QUORUM || !answer.includes(NO_QUORUM);
      });
      values.version = /^version=(\w+)/m.exec(answer)?.[1] ?? values.version;
      answers.push(masked(answer, String(values.version), ports));
    }
    return answers;
  } finally {
    zkCli.close();
  }
}

/** Replaces the parts of an answer that differ between any two ensembles. */
function masked(answer: string, version: string, ports: readonly unknown[]): string {
  const text = answer
    .replaceAll(version, 'VERSION')
    .replace(/^mtime = .*/m, 'mtime')
    .replace(/(?<=:)\d{4,5}\b/g, (port) => `PORT${ports.indexOf(Number(port))}`);
  return text.trim();
}

function openShell({ address }: Member): { type(command: string): Promise<string>; close(): void } {
  const child = spawn(`/usr/share/zookeeper/bin/zkCli.sh -waitforconnection -server ${address} 2>&1`, {
    shell: true,
    env: { ...process.env, CLIENT_JVMFLAGS: JVM.join(' ') },
  });
  let output = '';
  child.stdout.on('data', (chunk) => (output += chunk));
  return {
    async type(command) {
      output = '';
      child.stdin.write(`${command}\nversion\n`);
      await until(`zkCli.sh answers ${command}`, () => END.test(output));
      return output.replace(END, '');
    },
    close: () => void child.stdin.end(),
  };
}
