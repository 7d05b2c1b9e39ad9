/**
 * Stock configuration files of packages, images, guides and operators. Each was rewritten from its
 * documentation or entry script. They are those of Debian, Kafka, ClickHouse, HBase, Strimzi,
 * Pravega's operator, the Kubernetes tutorial, and the Docker images of ZooKeeper, Bitnami and
 * Confluent.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readZooCfg, ZooCfgError } from '../src/index.js';

const here = import.meta.dirname;

const dynamic = ['1', '2', '3'].map((sid) => `server.${sid}=zk${sid}:2888:3888:participant;2181\n`).join('');

/** Reads a stock file, on the first server of its ensemble. */
function read(path: string): string | Uint8Array {
  if (path.endsWith('/myid')) return '1\n';
  if (path.endsWith('.dynamic')) return dynamic;
  if (path.startsWith('/certs/')) return readFileSync(join(here, 'java-key-stores', path.slice('/certs/'.length)));
  return readFileSync(join(here, 'stock-files', path));
}

/** Returns the messages for the operator: the notes, or all errors. */
function told(file: string): readonly string[] {
  try {
    return ['accepted', ...readZooCfg(file, read).notes];
  } catch (error) {
    if (error instanceof ZooCfgError) return error.message.split('\n');
    throw error;
  }
}

const ADMIN = 'the admin port is closed unless admin.enableServer=true';
const PURGE = 'autopurge.snapRetainCount, autopurge.purgeInterval change nothing: the server removes old logs and snapshots automatically';
const LOG_DIR = 'dataLogDir changes nothing: log and snapshots are in dataDir, so put that on the fast disk';
const PRE_ALLOC = 'preAllocSize changes nothing: logs and snapshots have a format of their own';

const JVM = 'metricsProvider.exportJvmInfo changes nothing: there is no JVM';

test.each<[string, readonly string[]]>([
  ['debian', ['accepted', ADMIN]],
  ['docker', ['accepted', LOG_DIR, PURGE]],
  ['docker-three', ['accepted', 'tickTime in line 3 changes nothing: line 15 overrides it', LOG_DIR, PURGE]],
  ['bitnami', ['accepted', PURGE, PRE_ALLOC, JVM]],
  [
    'bitnami-with-passwords',
    [
      'accepted',
      'quorum.auth.* changes nothing: this server has no peers',
      expect.stringContaining('no client can log in by SASL: name a jaas.conf'),
      expect.stringContaining('requireClientAuthScheme changes nothing'),
    ],
  ],
  ['confluent', ['accepted', LOG_DIR, 'jute.maxbuffer changes nothing: a request may have 1,048,575 bytes, and an answer any length']],
  ['kafka', ['accepted']],
  [
    'kubernetes',
    [
      'accepted',
      LOG_DIR,
      ADMIN,
      'autopurge.snapRetainCount changes nothing: the server removes old logs and snapshots automatically',
      'autopurge.purgeInteval changes nothing: ZooKeeper calls it autopurge.purgeInterval, and that changes nothing here',
    ],
  ],
  ['clickhouse', ['accepted', LOG_DIR, 'initLimit is 10000 here, which is the maximum', ADMIN, PURGE, PRE_ALLOC]],
  ['hbase', ['accepted', ADMIN]],
  ['hbase-three', ['hbase-three.cfg:7: a server has a number from 1 to 254, here and in its myid, not 0']],
  [
    'strimzi',
    [
      'accepted',
      'reconfigEnabled changes nothing: server.1 needs a host that others can reach, not 0.0.0.0',
      'autopurge.purgeInterval changes nothing: the server removes old logs and snapshots automatically',
    ],
  ],
  [
    'pravega',
    [
      'accepted',
      ADMIN,
      PURGE,
      'preAllocSize, snapSizeLimitInKb change nothing: logs and snapshots have a format of their own',
      'skipACL changes nothing: ACLs are always checked; a client that must see everything can use superDigest',
      JVM,
      'commitLogCount changes nothing: there are no such threads, queues and caches to tune',
    ],
  ],
])('%s', (name, expected) => {
  expect(told(`${name}.cfg`)).toEqual(expected);
});
