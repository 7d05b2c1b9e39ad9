/**
 * Three servers and a client over message ports, with a crash and a restart of the leader.
 * docs/primitives/own-network.md explains the medium.
 */
import { Client, Ensemble, mediumConnector } from 'quorate';
import { Hub, portMedium } from './own-transport/port-medium.ts';

const port = new Hub().connect();
const medium = portMedium(port);
const ensemble = await Ensemble.start({ servers: 3, medium });

const crashed = ensemble.leader as number;
ensemble.crash(crashed);
await ensemble.ready();
console.log(`leader ${crashed} crashed; server ${ensemble.leader} leads now`);
const writer = await Client.connect({ connector: mediumConnector({ medium, servers: [1, 2, 3] }) });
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
port.close();
