/** A server that runs in this process, with its ports. */
import { openPorts } from './open-ports.js';
import type { ServerJoin } from './server-join.js';
import { ownLibraries, type ServerLibraries } from './server-libraries.js';
import { ServerLife } from './server-life.js';

/** A running server. */
export class RunningServer extends ServerLife {
  /** Opens the ports and starts the server. `startServer` calls it once. */
  open(join?: ServerJoin, libraries: ServerLibraries = ownLibraries): Promise<void> {
    return this.begin((ports, view, timings) => openPorts(ports, view, timings, libraries), join);
  }
}
