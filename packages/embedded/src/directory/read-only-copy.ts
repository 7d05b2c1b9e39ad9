/** Serves a copy of some data in memory, for a look at a store that a write would fork. */
import type { Connector } from '@quorate/client';
import { realClock } from '@quorate/ports';
import { ErrorCode, OpCode } from '@quorate/protocol';
import { type Database, isWrite, MemoryStorage } from '@quorate/server/internal';
import { backupBytesOf, prepareStore, readBackup, startServer } from '@quorate/system/internal';
import { inProcessConnector } from 'quorate';

/** The timeout that the stored sessions get, so that the copy keeps their locks. */
const SESSION_TIMEOUT_MS = 0x7fff_ffff;

export interface ReadOnlyCopy extends AsyncDisposable {
  /** Its clients get NOT_READ_ONLY for every write. */
  readonly connector: Connector;
}

/** Takes over `database`. */
export async function serveCopy(database: Database): Promise<ReadOnlyCopy> {
  const { sessions } = database;
  for (const [id] of [...sessions.entries()]) {
    sessions.remove(id);
    sessions.add(id, SESSION_TIMEOUT_MS);
  }
  const storage = new MemoryStorage({ clock: realClock });
  await prepareStore(storage, 'copy', readBackup(backupBytesOf({ zxid: database.lastZxid, pieces: [...database.snapshot()] })));
  const server = await startServer({ storage: () => storage, client: false });
  await server.ready();
  return { connector: refusingWrites(inProcessConnector(() => server)), [Symbol.asyncDispose]: () => server.close() };
}

/** A sync takes the place of each write, so that the refusal keeps its place among the replies. */
function refusingWrites(connector: Connector): Connector {
  return {
    servers: connector.servers,
    connect(index, handler) {
      const refused = new Set<number>();
      const connection = connector.connect(index, {
        onOpen: () => handler.onOpen(),
        onClose: (reason) => handler.onClose(reason),
        onMessage(message) {
          const isRefused = message.kind === 'reply' && refused.delete(message.xid);
          handler.onMessage(isRefused ? { ...message, err: ErrorCode.NOT_READ_ONLY, response: undefined } : message);
        },
      });
      return {
        close: () => connection.close(),
        send(message) {
          if (message.kind !== 'request' || !isWrite(message.request) || message.request.type === OpCode.closeSession)
            return connection.send(message);
          refused.add(message.xid);
          connection.send({ ...message, request: { type: OpCode.sync, path: '/' } });
        },
      };
    },
  };
}
