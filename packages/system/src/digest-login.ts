/** Logs in with a `user:password` that may have come from a file. */
import type { CallOptions, Client } from '@quorate/client';

/**
 * Logs in without a byte-order mark and a final line end. If the text has either, the client also
 * logs in with the exact text, because stored ACLs may name that digest.
 */
export async function digestLogin(client: Client, auth: string, options: CallOptions): Promise<void> {
  for (const form of new Set([auth.replace(/^\ufeff|[\r\n]+$/g, ''), auth])) await client.addAuth('digest', form, options);
}
