/** Opens a caller of a machine whose log is kept in znodes. */
import type { Client } from '@quorate/client';
import { checkBoolean } from '@quorate/protocol/internal';
import type { Machine } from '../core/definition.js';
import type { MachineReplica } from '../machine-replica.js';
import type { CurrentClient } from './clients.js';
import { checkArguments, clientsOf, type OpenMachineOptions, openZnodeReplica } from './open-machine.js';
import { ZnodeCaller } from './znode-caller.js';

/** An object that submits commands as a replica does, but holds no state. */
export interface MachineCaller<C = unknown> extends Pick<MachineReplica<unknown, C>, 'submit' | 'close' | 'ended'>, AsyncDisposable {
  /** True if no replica has answered, so that this caller has become one. */
  readonly isReplica: boolean;
}

/**
 * Opens a caller of the machine at a path, and resolves when a replica has answered it. If no
 * replica is alive, one caller becomes a replica, with these options. With `standIn: false` this
 * caller never does, and its calls fail after `timeoutMs` instead.
 *
 * @throws as `openMachine`.
 * @example
 * await using caller = await openCaller(client, '/bank', bank);
 * await caller.submit('deposit', { to: 'ann', amount: 5 });
 */
export async function openCaller<State, C>(
  source: Client | CurrentClient,
  path: string,
  machine: Machine<State, C>,
  options: OpenMachineOptions & { readonly standIn?: boolean | undefined } = {},
): Promise<MachineCaller<C>> {
  checkArguments('openCaller', path, machine, options, ['standIn']);
  const { standIn: standsIn = true, ...ofReplica } = options;
  checkBoolean('standIn', standsIn);
  const openReplica = (signal: AbortSignal) => openZnodeReplica(source, { path, machine, options: { ...ofReplica, signal } });
  const clients = await clientsOf('openCaller', source, options.signal);
  const caller = new ZnodeCaller({ ...clients, path, machine, options, standsIn, openReplica });
  try {
    await caller.greet(options.signal);
    return caller as MachineCaller<C>;
  } catch (error) {
    await caller.close();
    throw error;
  }
}
