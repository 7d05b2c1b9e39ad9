/**
 * Keeps the data of several voters from silently becoming several ensembles of one
 * (docs/decisions/histories.md#restores). The options of a member may name only that member,
 * because its store has recorded the others. Data that founds a new ensemble loses that record.
 */
import { connect } from 'node:net';
import { HostResolver } from '@quorate/connect';
import { hostPort, type MemberAddress } from '@quorate/protocol/internal';
import type { Config, StoredImage } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
import { PEER_CONNECT_TIMEOUT_MS } from '../../net/limits.js';
import { readFormerVoters, readSurvivors, removeVotersNote, saveSurvivors } from '../../store/former-voters.js';
import { ensembleConfigOf } from '../config/ensemble-config.js';
import { isStandalone, type ServerConfig } from '../config/server-config.js';

const JOIN_ADVICE =
  'keep the directories of the others, which may have later writes, and start the others with empty directories, except for myid, and with join, or --join';

/**
 * Checks a server that is about to found an ensemble from restored or imported data. Of the servers
 * that name only themselves, just one may do that: the former voter with the lowest sid. It warns
 * that it is an ensemble of one. A standalone server starts with that warning, whatever its sid is.
 *
 * @returns true if this server founds an ensemble of one from the data of several voters.
 * @throws Error if this server is another one, and does not abandon the voters.
 */
export function checkFounder({ mark }: StoredImage, config: ServerConfig, log: Logger): boolean {
  const { sid = 1, dataDir, servers, abandonVoters = false } = config;
  if (dataDir === undefined || mark?.isPending !== true || !foundsAlone(config)) return false;
  const voters = readFormerVoters(dataDir);
  if (voters.length < 2) return false;
  const first = Math.min(...voters);
  const origin = `${dataDir} has the data of an ensemble with the voters ${voters.join(', ')}`;
  if (servers !== undefined && sid !== first && !abandonVoters)
    throw new Error(
      `${origin}, but server ${sid} names no other voter, and would become an ensemble of its own. ` +
        `Name all voters in every zoo.cfg; or let server ${first} begin with this data, and start this one with join, or --join. ` +
        `Only if there is no server ${first}, start one single server with abandonVoters, or --abandon-voters`,
    );
  log.warn({ sid }, `${origin}, and now founds an ensemble of one: ${JOIN_ADVICE}`);
  return true;
}

/**
 * Checks a server that has abandoned voters together with others. Until a start finds a recorded
 * configuration, it must name a majority of those survivors, so that no two groups can go on.
 *
 * @returns true if this server now abandons survivors too.
 * @throws Error if it names too few, and does not abandon the others.
 */
export async function checkSurvivor({ mark, damage }: StoredImage, recorded: readonly Config[], config: ServerConfig): Promise<boolean> {
  const { dataDir, reconfigEnabled = false, abandonVoters = false } = config;
  // A damaged store founds nothing, and the damage may hide its configuration.
  if (dataDir === undefined || damage !== undefined) return false;
  const survivors = readSurvivors(dataDir);
  if (survivors.length === 0) return false;
  const hasFoundedStatic = mark?.isPending !== true && !reconfigEnabled;
  if (recorded.length > 0 || mark === undefined || hasFoundedStatic) {
    removeVotersNote(dataDir);
    return false;
  }
  const { voters } = ensembleConfigOf(config);
  const named = survivors.filter((sid) => voters.includes(sid));
  if (config.join !== undefined || named.length * 2 > survivors.length) return false;
  if (!abandonVoters)
    throw new Error(
      `${dataDir} has abandoned voters to go on with the voters ${survivors.join(', ')}, but its configuration names ${voters.join(', ')}: ` +
        'the others may go on too. Name all of them in its zoo.cfg until they serve together. ' +
        'Only if they are lost for ever, go on without them by abandonVoters, or --abandon-voters',
    );
  await saveSurvivors(dataDir, voters);
  return true;
}

/**
 * Checks a member that is about to abandon all other recorded voters. A voter that still listens is
 * not lost, and may have done the same.
 *
 * @throws Error if such a voter accepts a connection.
 */
export async function checkAbandoned(recorded: readonly Config[], config: ServerConfig, log: Logger): Promise<void> {
  if (!foundsAlone(config)) return;
  const { sid = 1, servers = [] } = config;
  const own = servers.filter((server) => server.sid === sid).map(electionAddress);
  const others = new Map(
    recorded.flatMap(({ voters, addresses = [] }) =>
      [...addresses].filter(([voter, address]) => voter !== sid && voters.includes(voter) && !own.includes(electionAddress(address))),
    ),
  );
  // A standalone start is the way out if something else listens at a lost voter's address.
  const asked = isStandalone(config) ? [] : [...others];
  const [listening] = (await Promise.all(asked.map(async (voter) => ((await listens(voter[1])) ? [voter] : [])))).flat();
  if (listening !== undefined)
    throw new Error(
      `server ${sid} would become an ensemble of its own, but server ${listening[0]} is not lost: ${electionAddress(listening[1])} answers. ` +
        'Name all surviving voters in every zoo.cfg. Or stop all, and abandon the voters on the intact store with the highest last txn, ' +
        'which quorate doctor shows. Then ' +
        JOIN_ADVICE,
    );
  log.warn({ sid }, `this server abandons the other voters, and founds an ensemble of one: ${JOIN_ADVICE}`);
}

/** Returns true if the options make this server the only voter. A custom transport knows better. */
function foundsAlone({ sid = 1, servers = [], join: joins, transport }: ServerConfig): boolean {
  return joins === undefined && transport === undefined && servers.every((server) => server.sid === sid || server.observer === true);
}

function electionAddress({ host, electionPort }: MemberAddress): string {
  return hostPort(host, electionPort);
}

function listens({ host, electionPort: port }: MemberAddress): Promise<boolean> {
  const socket = connect({ host, port, lookup: new HostResolver().lookup, timeout: PEER_CONNECT_TIMEOUT_MS });
  return new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true));
    for (const event of ['error', 'timeout']) socket.on(event, () => resolve(false));
  }).finally(() => socket.destroy());
}
