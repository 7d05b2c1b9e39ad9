/**
 * Three servers over a custom transport, with a crash and a restart of the leader.
 * docs/testing/your-own-transport.md shows how to test such a transport.
 */
import { Ensemble } from 'quorate';
import { type Directory, PortTransport } from './own-transport/port-transport.ts';

const directory: Directory = new Map();
const ensemble = await Ensemble.start({ servers: 3, transport: (sid) => new PortTransport(sid, directory) });

const crashed = ensemble.leader as number;
ensemble.crash(crashed);
await ensemble.ready();
console.log(`leader ${crashed} crashed; server ${ensemble.leader} leads now`);
const writer = await ensemble.connect();
await writer.create('/through-message-ports', 'hello');

const restartedAt = performance.now();
ensemble.restart(crashed);
await ensemble.ready({ server: crashed });
console.log(`server ${crashed} serves again ${Math.round(performance.now() - restartedAt)} ms after its restart`);

const reader = await ensemble.connect({ server: crashed });
const { data } = await reader.getData('/through-message-ports');
console.log(`it has the write that it missed: ${new TextDecoder().decode(data)}`);
await ensemble.close();
