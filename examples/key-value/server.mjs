// One process of the store: its files, its connections to the other servers, and its HTTP port.
/** @import { Members } from './state.mjs' */
import { randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import { parseArgs } from 'node:util';
import { LogStorage } from 'quorate/log';
import { FileDisk, peerTransport } from 'quorate/node';
import { realClock as clock, realRandom as random } from 'quorate/ports';
import { handle, parseAddress } from './http-api.mjs';
import { configOf } from './state.mjs';
import { Store } from './store.mjs';

const { values: flags } = parseArgs({
  options: {
    sid: { type: 'string' },
    peers: { type: 'string', default: '1=127.0.0.1:7010,2=127.0.0.1:7020,3=127.0.0.1:7030' },
    join: { type: 'string' },
    data: { type: 'string', default: 'data' },
    'snapshot-every': { type: 'string', default: '10000' },
  },
});

const sid = Number(flags.sid);
const pairs = flags.peers.split(',').map((peer) => peer.split('='));
/** @type {Members} */
const peers = Object.fromEntries(pairs.map(([peer, address = '']) => [peer, parseAddress(address)]));
const own = flags.join === undefined ? peers[sid] : parseAddress(flags.join);
if (own === undefined) throw new Error('give --sid with one of --peers, or with --join HOST:PORT for a new server');

const transport = await peerTransport({
  sid,
  config: configOf(peers),
  servers: configOf({ ...peers, [sid]: own }).addresses,
  reconfigEnabled: true, // A server may connect before it is a member.
  clock,
  random,
  logger: { info: console.log, warn: console.warn, error: console.error },
});

// Three empty stores found the ensemble once all three run. A server that joins, or has lost its
// files, gets the state from the leader, and has no vote before that.
// Without `onFailure`, an error of the disk ends the process.
const store = new Store(peers, {
  sid,
  clock,
  transport,
  storage: new LogStorage({ disk: FileDisk.open(`${flags.data}/${sid}`), clock }),
  founding: { id: randomBytes(6).toString('hex'), fromNothing: flags.join === undefined },
  tickTimeMs: 500,
  snapshotEvery: Number(flags['snapshot-every']),
  onRejection: ({ peer, reason }) => console.log(`server ${peer}: ${reason}`),
});

createServer((request, response) => void handle(store, request, response)).listen(own.port, own.host);
