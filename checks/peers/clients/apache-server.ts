/** A standalone Apache ZooKeeper on a data directory that the caller owns. */
import { apacheCommand, JVM } from '../../harness/apache.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { clientLines, ServerProcess, writeZooCfg } from '../../harness/server-process.ts';

/** Starts the server, and resolves when it serves. */
export async function startOn(dataDir: string, java: readonly string[] = []): Promise<ServerProcess> {
  const [port = 0] = await freePorts(1);
  const place = { sid: 1, host: '127.0.0.1', port, home: dataDir };
  const file = writeZooCfg(place, [...clientLines(place), 'tickTime=2000', 'admin.enableServer=false', 'preAllocSize=64'], dataDir);
  const options = ['-Dzookeeper.extendedTypesEnabled=true', '-Dzookeeper.forceSync=no', '-Xmx256m', ...JVM, ...java];
  const server = new ServerProcess(place, apacheCommand(file, options, { isStandalone: true }));
  await server.start();
  return server;
}
