import { type CallOptions, type Client, unless } from '@quorate/client/internal';
import { NO_ZXID } from '@quorate/protocol';

/**
 * Returns the JSON of a virtual znode (docs/decisions/servers.md#virtual-znodes). Returns undefined
 * if the server has none, or refuses it. Any client can create a real znode there, so that is not
 * trusted.
 */
export async function readVirtual<T>(client: Client, path: string, options: CallOptions): Promise<T | undefined> {
  const found = await unless('NO_AUTH', unless('NO_NODE', client.getData(path, options)));
  return found?.stat.czxid === NO_ZXID ? JSON.parse(String(found.data)) : undefined;
}
