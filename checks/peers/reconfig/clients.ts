/** kazoo replaces the only server in Curator's connect string, and Curator keeps its session. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { SUPER_PROOF } from '../../harness/settings.ts';
import { until, WAIT_MS } from '../../harness/until.ts';
import { Ensemble, JVM, type Setup } from './ensemble.ts';

const JARS = ['curator-framework', 'curator-client', 'zookeeper', 'guava', 'slf4j-nop'].map((name) => `/usr/share/java/${name}.jar`);

export function clients(setup: Setup): Promise<void> {
  return Ensemble.run(setup, 'Quorate', async (ensemble) => {
    const first = ensemble.member(1);
    const java = [...JVM, '-cp', JARS.join(':'), join(import.meta.dirname, 'Tracker.java'), first.address];
    const curator = spawn('java', java, { stdio: ['pipe', 'pipe', 'inherit'] });
    const reports = createInterface(curator.stdout)[Symbol.asyncIterator]();
    const sessions = new Set<string>();
    const knowsMembers = async (): Promise<boolean> => {
      curator.stdin.write('\n');
      const [session = '', hosts] = String((await reports.next()).value).split(' ');
      assert.ok(hosts !== undefined, 'Curator has ended');
      sessions.add(session);
      return hosts === ensemble.running.map(({ address }) => address).join(',');
    };
    try {
      await until('Curator knows the first members', knowsMembers);
      const spare = await ensemble.spare('Quorate');
      const kazoo = [join(import.meta.dirname, 'replace.py'), ensemble.member(2).address, SUPER_PROOF, spare.line(), String(first.sid)];
      await promisify(execFile)('/usr/bin/python3', kazoo, { timeout: WAIT_MS });
      await first.kill();
      await until('Curator knows the new members', knowsMembers);
      assert.equal(sessions.size, 1, "Curator's session has ended");
    } finally {
      curator.kill();
    }
  });
}
