/** Each mutant removes one defence, which `npm run check flood -- --mutants` must detect. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

function mutant(id: string, title: string, ...edits: readonly Edit[]): Mutant {
  return { id, title, origin: 'this code: malicious clients', level: 'server', edits };
}

const LISTEN = 'packages/node/src/server/clients/listen.ts';
const LINK = 'packages/node/src/server/clients/stream-link.ts';
const MEMORY = 'packages/node/src/server/clients/link-memory.ts';

export const MUTANTS: readonly Mutant[] = [
  mutant('any-number-of-an-address', 'an address may have any number of connections', {
    file: LISTEN,
    find: ` || !addresses.enter(address)`,
    replace: ``,
  }),
  mutant('any-number', 'a listener takes any number of connections', {
    file: LISTEN,
    find: `  server.maxConnections = connectionsMax;`,
    replace: ``,
  }),
  mutant('all-files', 'connections may use up all file descriptors', {
    file: LISTEN,
    find: `isOutOfFiles || `,
    replace: ``,
  }),
  mutant('no-deadline', 'a handshake has no timeout', {
    file: LINK,
    find: `this.destroy();
    }, limits.handshakeTimeoutMs)`,
    replace: `}, limits.handshakeTimeoutMs)`,
  }),
  mutant('any-handshake', 'a handshake may be as long as any request', {
    file: LINK,
    find: `new FrameSplitter(HANDSHAKE_BYTES_MAX)`,
    replace: `new FrameSplitter()`,
  }),
  mutant('unread-for-ever', 'a client may leave its replies unread for ever', {
    file: LINK,
    find: `if (this.#isUnread) this.#reading.begin(this.#unreadMsMax);
      else this.#reading.end();`,
    replace: ``,
  }),
  mutant(
    'all-is-answered',
    'the server keeps reading requests, however many replies are buffered',
    {
      file: MEMORY,
      find: `    return this.#bytes > this.bytesMax * TIGHT_SHARE ? 0 : OUTBOX_PAUSE_BYTES;`,
      replace: `    return Number.POSITIVE_INFINITY;`,
    },
    {
      file: MEMORY,
      find: `    if (this.#bytes > this.bytesMax) this.#disconnectOldest();`,
      replace: ``,
    },
  ),
  mutant(
    'first-come',
    'the server reads all requests of one connection before it serves the others',
    {
      file: LINK,
      find: `    if (this.#share.turns.isOver) this.#waitForTurn();
    else this.#handleFrames();`,
      replace: `    this.#handleFrames();`,
    },
    {
      file: LINK,
      find: `if (this.#writer.waitingBytes > ANSWER_BYTES_PER_TURN || (taken % REQUESTS_PER_CHECK === 0 && this.#share.turns.isOver))
          this.#waitForTurn();`,
      replace: `{}`,
    },
  ),
];
