/** The messages and the medium that the processes of the part `medium` share. */
import { connect } from '@nats-io/transport-node';
import type { EnsembleMedium } from 'quorate';
import type { Place } from '../../../../checks/harness/server-process.ts';
import { natsMedium } from '../../../../examples/src/own-transport/nats-medium.ts';

export interface Opening {
  readonly places: readonly Place[];
  /** The server to run, or to connect to. */
  readonly place: Place;
  /** The address of NATS. Without one, the processes use TCP. */
  readonly broker: string | undefined;
}

export interface Calls {
  readonly call: 'setData' | 'getData';
  readonly outstanding: number;
}

export interface CallsOrder extends Calls {
  readonly timeMs: number;
}

export async function mediumAt(broker: string): Promise<EnsembleMedium> {
  return natsMedium(await connect({ servers: broker }));
}
