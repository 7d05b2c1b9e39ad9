/** Opens a caller of a machine whose log is kept in znodes. */
import type { Client } from '@quorate/client';
import { checkBoolean } from '@quorate/protocol/internal';
import type { Machine } from '../core/definition.js';
import type { MachineReplica } from '../machine-replica.js';
import type { CurrentClient } from './clients.js';
import { checkArguments, clientsOf, type OpenMachineOptions, openZnodeReplica } from './open-machine.js';
import { ZnodeCaller } from './znode-caller.js';

/**
 * An object that submits commands as a replica does, but holds no state.
 *
 * A call takes two writes, the command and the answer, which the calls of one turn share. An idle
 * caller writes nothing, not even a sign of life. So a monitor that its command sets fires after
 * `goneAfterMs`, or when the caller closes. A caller has no metrics.
 *
 * A caller learns of the state's size with each answer, so STATE_TOO_LARGE may begin or end one
 * call late. If the servers go back, commands on their way may fail with OUTCOME_LOST. If a hard
 * quota refuses its entries for about 15 s, it stops with FAILED.
 */
export interface MachineCaller<C = unknown> extends Pick<MachineReplica<unknown, C>, 'submit' | 'close' | 'ended'>, AsyncDisposable {
  /** True if no replica has answered, so that this caller has become one. */
  readonly isReplica: boolean;
}

/**
 * Opens a caller of the machine at a path, and resolves when a replica has answered it. Every
 * replica of `openMachine` or `coordinator.machine` answers callers. If no replica is alive, one
 * caller becomes a replica, with these options. With `standIn: false` this caller never does, and
 * its calls fail after `timeoutMs` instead.
 *
 * A caller turns to another replica at once if its own closes or loses its session. If there is
 * none, a caller becomes one at once, even if no call waits, so that timers go on.
 *
 * An answer is late if it takes much longer than the caller's own write, and always after half a
 * second. The caller then asks all replicas, and stays with the fastest. One caller becomes a
 * replica once the delays add up to 2 s for each replica, and 1 s more for each 16 MiB of state. It
 * stays one until it is closed, answers the others, and handles no effects. The callers of a queue
 * are less patient, and step down again.
 *
 * If that replica cannot be opened, another caller tries. The first stops with the error, unless
 * there are silent replicas to wait for. If a process hangs while it opens the replica, the other
 * callers wait until its session ends.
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
