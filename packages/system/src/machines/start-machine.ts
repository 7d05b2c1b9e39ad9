/** Runs a replica of a machine in this process, on files, and over TCP or a medium. */

import { LOG_BYTES, type Machine, MachineMember, MEMBER_OPTION_NAMES, type MemberHost } from '@quorate/machine/internal';
import { realClock, realRandom } from '@quorate/ports/internal';
import { knownOf } from '@quorate/protocol/internal';
import { framed, paced } from '@quorate/zab/internal';
import { DamageLog } from '../logging/damage-log.js';
import { loggerOf, silent } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { openDirectoryStore } from '../store/directory-store.js';
import { awaitRelease } from '../store/hung-disk.js';
import { MachineLog } from './machine-log.js';
import { mediumNetwork, portNetwork } from './machine-network.js';
import { checkMachineOptions, type MediumMachineOptions, type StartMachineOptions } from './start-machine-options.js';

/** The wait of a full disk for a snapshot. The store gets one only when it has been made. */
const ROOM_WAIT_MS = 60_000;

/** Starts a replica whose peers are on your own network. All else is as with ports. */
export function startMachine<State, C>(
  machine: Machine<State, C>,
  options: MediumMachineOptions | StartMachineOptions,
): Promise<MachineMember<State, C>>;
/**
 * Starts a replica, and resolves when its port is open and its directory is read. It may still be
 * waiting for the others then. Calls wait with it, and so does `ready`. With `medium`, it opens no
 * port.
 *
 * Its memory holds two copies of the state and the log since the last snapshot, and the encoded
 * state while a snapshot is made or sent. It has no port for metrics or administration: your own
 * code serves the `registry`, and calls `backup`.
 *
 * @throws TypeError if the machine or an option is invalid.
 * @throws ListenError if the port cannot be opened.
 * @throws MachineError if the directory is in use, holds other data, or needs another version.
 *
 * @example
 * const peers = { 1: '127.0.0.1:7001', 2: '127.0.0.1:7002', 3: '127.0.0.1:7003' };
 * await using replica = await startMachine(bank, { sid: 1, dataDir: 'data/1', peers });
 * const balance = await replica.submit('deposit', { to: 'ann', amount: 5 });
 */
export function startMachine<State, C>(machine: Machine<State, C>, options: StartMachineOptions): Promise<MachineMember<State, C>>;
export async function startMachine<State, C>(
  machine: Machine<State, C>,
  options: StartMachineOptions | MediumMachineOptions,
): Promise<MachineMember<State, C>> {
  checkMachineOptions(options);
  const { sid } = options;
  const log = loggerOf(options);
  const name = String(Object(machine).name).slice(0, 64);
  const limited = withoutRepeats(log);
  const network = hasMedium(options) ? mediumNetwork(options, name, log) : portNetwork(options, log);
  const damageLog = new DamageLog(options, log);
  const machineLog = new MachineLog(name, log, damageLog);
  const { storage, lastCopy, commitNote, released } = openDirectoryStore(options, log, {
    damageLog,
    intervalBytesMin: LOG_BYTES,
    roomWaitMs: ROOM_WAIT_MS,
  });
  const host: MemberHost = {
    ...network.host,
    damageLog,
    commitNote,
    saveLostTxns: lastCopy.saveLostTxns,
    onStatus: () => machineLog.onStatus(),
    onRejection: (rejection) => limited.warn({ sid, ...rejection }, "a peer's message was rejected"),
    release: () => Promise.all([network.close(), awaitRelease(released, { dataDir: options.dataDir, log })]),
  };
  let member: MachineMember<State, C> | undefined;
  try {
    const onViolation = (violation: object): void => limited.warn({ sid, violation }, 'a peer was cut off');
    const wire = framed(network.channels, { sid, ensembleId: name, clock: realClock, random: realRandom, onViolation });
    await network.open?.();
    member = new MachineMember(machine, {
      ...knownOf(options, MEMBER_OPTION_NAMES),
      logger: log === silent ? undefined : log,
      voters: network.voters,
      transport: paced(wire, realClock),
      storage,
      host,
    });
    await member.started();
    machineLog.watch(member);
    return member;
  } catch (error) {
    if (member === undefined) storage.close();
    await (member?.close() ?? host.release?.());
    throw error;
  }
}

function hasMedium(options: StartMachineOptions | MediumMachineOptions): options is MediumMachineOptions {
  return 'medium' in options && options.medium !== undefined;
}
