import { MemoryNetwork, MemoryStorage, realClock } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startServer } from '../src/index.js';

test('a server logs whose message it has rejected, and why', async () => {
  const network = new MemoryNetwork({ clock: realClock });
  const servers = [1, 2].map((sid) => ({ sid, host: '127.0.0.1', quorumPort: 1, electionPort: 1 }));
  const warn = vi.fn();
  for (const { sid } of servers) {
    const server = await startServer({
      sid,
      servers,
      tickTimeMs: 50,
      client: { port: 0 },
      storage: () => new MemoryStorage({ clock: realClock }).format({ ensembleId: `ensemble ${sid}` }),
      transport: () => network.transport(sid),
      logger: { info() {}, warn, error() {} },
    });
    onTestFinished(() => server.close());
  }

  // Either server may be the first to notice.
  await vi.waitFor(() => expect(warn).toHaveBeenCalled(), { timeout: 20_000 });
  const [fields, message] = warn.mock.calls[0] ?? [];
  expect(message).toBe("a peer's message was rejected");
  expect([
    { sid: 1, peer: 2, reason: 'LEADERINFO comes from ensemble "ensemble 2", but this server belongs to "ensemble 1"' },
    { sid: 2, peer: 1, reason: 'FOLLOWERINFO comes from ensemble "ensemble 1", but this server belongs to "ensemble 2"' },
  ]).toContainEqual(fields);
});
