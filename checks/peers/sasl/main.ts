/**
 * `npm run check sasl` tries logins by Kerberos and DIGEST-MD5 with Apache ZooKeeper 3.8, and a KDC
 * on 127.0.0.1.
 *
 *     --only client   our client and our shell log in at Apache's server
 *     --only jaas     we read a jaas.conf as the JDK does
 *     --only rules    our rules of auth_to_local match the same characters as Apache's
 *     --only servers  our servers run on a Hadoop cluster's files, and name why a login fails
 *     --only zkcli    zkCli.sh logs in at our server; kazoo gives up at one without SASL
 *     --only kazoo    kazoo's own SASL tests pass at our server
 *     --only files    the same files admit the same clients at Apache's server and at ours
 *     --only mixed    with --full: a login at our follower counts at Apache's leader
 *     --only peers    quorum.auth.* between Apache's servers and ours
 *     --only causes   our servers say why a peer's login by Kerberos fails
 *     --full          more cases
 *
 * Exits with 1 if a scene fails, and with 2 if it cannot start.
 */
import { parseArgs } from 'node:util';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { command } from '../../harness/command-line.ts';
import { Kdc } from '../../harness/kdc.ts';
import { betweenServers } from './between-servers.ts';
import { jaasAsTheJdk } from './jaas-as-the-jdk.ts';
import { kazooSuite } from './kazoo-suite.ts';
import { ourClient } from './our-client.ts';
import { ourServers } from './our-servers.ts';
import type { Part } from './part.ts';
import { peerFailures } from './peer-failures.ts';
import { rulesAsApache } from './rules-as-apache.ts';
import { sameFiles } from './same-files.ts';
import { theirClients } from './their-clients.ts';
import { underApachesLeader } from './under-apaches-leader.ts';

const PARTS: Readonly<Record<string, Part>> = {
  client: ourClient,
  jaas: jaasAsTheJdk,
  rules: rulesAsApache,
  servers: ourServers,
  zkcli: theirClients,
  kazoo: kazooSuite,
  files: sameFiles,
  mixed: underApachesLeader,
  peers: betweenServers,
  causes: peerFailures,
};

async function main(): Promise<boolean> {
  const { values } = parseArgs({ options: { only: { type: 'string' }, full: { type: 'boolean', default: false } } });
  const parts = Object.entries(PARTS).filter(([name]) => name === (values.only ?? name));
  if (parts.length === 0) throw new RangeError(`--only must be one of ${Object.keys(PARTS).join(', ')}, not "${values.only}"`);
  let isGood = true;
  const kdc = await Kdc.start();
  try {
    for (const [part, run] of parts) {
      const scene = async (name: string, play: () => Promise<void>): Promise<void> => {
        const begun = performance.now();
        try {
          await play();
          console.log(`${part}: ${name} (${((performance.now() - begun) / 1000).toFixed(1)} s)`);
        } catch (error) {
          isGood = false;
          console.error(`${part}: ${name}: FAILED`, error);
        }
      };
      await inTemporaryFolder((folder) => run({ kdc, folder, isFull: values.full, scene }));
    }
  } finally {
    await kdc.close();
  }
  return isGood;
}

await command(main);
