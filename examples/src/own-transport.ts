/**
 * Three servers and a client over message ports, with a crash and a restart of the leader.
 * docs/primitives/own-network.md explains the parts.
 */
import { Client, Ensemble, framedConnector } from 'quorate';
import { listenFramed } from 'quorate/node';
import { realClock as clock, realRandom as random } from 'quorate/ports';
import { framed, multiplexed } from 'quorate/zab';
import { Hub, portMedium } from './own-transport/port-medium.ts';

const port = new Hub().connect();
const medium = portMedium(port);
const bytes = (name: string, sid?: number) => multiplexed(medium, { name, sid, clock, random });
const ensemble = await Ensemble.start({ servers: 3, transport: (sid) => framed(bytes('peers', sid), { sid, clock, random }) });
const listener = listenFramed(ensemble, bytes('clients', 1)); // one address for the whole ensemble

const crashed = ensemble.leader as number;
ensemble.crash(crashed);
await ensemble.ready();
console.log(`leader ${crashed} crashed; server ${ensemble.leader} leads now`);
const writer = await Client.connect({ connector: framedConnector(bytes('clients'), { servers: [1] }) });
await writer.create('/through-message-ports', 'hello');
await writer.close();

const restartedAt = performance.now();
ensemble.restart(crashed);
await ensemble.ready({ server: crashed });
console.log(`server ${crashed} serves again ${Math.round(performance.now() - restartedAt)} ms after its restart`);

const reader = await ensemble.connect({ server: crashed });
const { data } = await reader.getData('/through-message-ports');
console.log(`it has the write that it missed: ${new TextDecoder().decode(data)}`);
await ensemble.close();
listener.close();
port.close();
