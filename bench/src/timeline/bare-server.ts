/**
 * A server that has the hops and flushes of a write and does nothing else. Three of them show what
 * Node and the machine allow. Each message is one letter, and only one write may be outstanding.
 *
 * Arguments: this server's port, and the leader's.
 */
import { connect, createServer, type Socket } from 'node:net';
import { BareLog } from './bare-log.js';

const RETRY_MS = 20;
const [port = 0, leaderPort = 0] = process.argv.slice(2).map(Number);
const log = new BareLog('log');
/** The number of proposals that each follower has acknowledged. */
const followers = new Map<Socket, number>();
let leader: Socket | undefined;
let client: Socket | undefined;
let committed = 0;

function propose(): void {
  for (const follower of followers.keys()) follower.write('p');
  log.append();
}

function reply(): void {
  client?.write('d');
  client = undefined;
}

const handlers: Readonly<Record<string, (from: Socket) => void>> = {
  // Echo: the reply is the number of followers.
  e: (from) => from.write(String(followers.size)),
  // A client's write.
  w: (from) => {
    client = from;
    if (leader === undefined) propose();
    else leader.write('r');
  },
  // FOLLOWERINFO, REQUEST, PROPOSAL, ACK and COMMIT.
  f: (from) => followers.set(from, 0),
  r: propose,
  p: (from) => {
    log.append();
    from.write('a');
  },
  a: (from) => {
    const acked = (followers.get(from) as number) + 1;
    followers.set(from, acked);
    if (acked <= committed) return;
    committed = acked;
    reply();
    for (const follower of followers.keys()) follower.write('c');
  },
  c: reply,
};

function serve(socket: Socket): void {
  socket.on('error', () => {});
  socket.on('data', (chunk) => {
    for (const letter of chunk.toString()) handlers[letter]?.(socket);
  });
}

function follow(): void {
  leader = connect({ port: leaderPort, host: '127.0.0.1', noDelay: true });
  leader.on('close', () => setTimeout(follow, RETRY_MS)).write('f');
  serve(leader);
}

createServer({ noDelay: true }, serve).listen(port, '127.0.0.1');
if (port !== leaderPort) follow();
