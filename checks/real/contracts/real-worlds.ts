/** The implementations that run in real time: over sockets, message ports and files. */
import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LogStorage } from '@quorate/log';
import { FileDisk, listen, tcpConnector } from '@quorate/node';
import { type Disk, realClock } from '@quorate/ports';
import { clockSuite, connectionSuite, diskSuite, storageSuite, transportSuite } from '@quorate/testkit';
import type { Sid } from '@quorate/zab';
import { Ensemble } from 'quorate';
import { proxiedPeers } from '../../harness/peer-world.ts';
import { override, type Suite } from '../../harness/run-suite.ts';
import { type Directory, PortTransport } from './port-transport.ts';

export const REAL_SUITES: Record<string, Suite> = {
  'message ports': (options) => transportSuite({ ...options, world: messagePorts }),
  'peers over TCP': (options) => transportSuite({ ...options, world: proxiedPeers }),
  'clients over TCP': (options) => connectionSuite({ ...options, world: tcpServer }),
  FileDisk: (options) => diskSuite({ ...options, world: () => inDirectory((disk) => disk) }),
  'LogStorage on files': (options) => storageSuite({ ...options, world: () => inDirectory(openStore) }),
  realClock: (options) => clockSuite({ ...options, world: () => ({ clock: realClock }) }),
};

/** The worlds that `checkTransport` must pass. */
export const REAL_NETWORKS = { 'steps on message ports': messagePorts, 'steps on peers over TCP': proxiedPeers };

function messagePorts() {
  const directory: Directory = new Map();
  return { bufferedBytesMax: 0, reconfigures: true, transport: (sid: Sid) => new PortTransport(sid, directory) };
}

async function tcpServer() {
  const ensemble = await Ensemble.start({ servers: 1 });
  const listener = await listen(ensemble, { port: 0 });
  const stop = async (): Promise<void> => {
    await listener.close();
    await ensemble.close();
  };
  return { connector: tcpConnector(listener.address), stop, close: stop };
}

function inDirectory<Port>(create: (disk: Disk) => Port) {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-contract-'));
  return { open: () => create(FileDisk.open(directory)), close: () => rm(directory, { recursive: true, force: true, maxRetries: 5 }) };
}

/** Opens a store that waits for the lock. Its predecessor holds that until its last call ends. */
function openStore(disk: Disk): LogStorage {
  const lock: Disk['lock'] = (done) => disk.lock((error) => (error?.code === 'LOCKED' ? setTimeout(lock, 1, done) : done(error)));
  return new LogStorage({ disk: override(disk, { lock }), clock: realClock, segmentBytes: 8192 });
}
