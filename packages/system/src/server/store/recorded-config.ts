/**
 * Reconciles a store's recorded configuration with its server's options
 * (docs/decisions/elections.md#joining).
 */
import { realClock } from '@quorate/ports';
import { epochOf, handOutTo, membersOf } from '@quorate/protocol/internal';
import { type Config, configReader, epochAfterLoss, type Snapshot, type Storage, type StoredImage } from '@quorate/server/internal';
import { configsOf, nameOf } from '@quorate/zab/internal';
import { silent, warnAloud } from '../../logging/logger.js';
import { saveSurvivors } from '../../store/former-voters.js';
import { completed, founderMark } from '../../store/store-calls.js';
import { databaseOf, forgetMembers } from '../../store/stored-database.js';
import { ensembleConfigOf } from '../config/ensemble-config.js';
import { isStandalone, type ServerConfig } from '../config/server-config.js';
import { abandonWarning, halvingWarning, leavingWarning } from './abandon-warning.js';
import { listeningOf, listeningText } from './founding.js';
import { checkAbandoned, checkFounder, checkSurvivor } from './lone-founder.js';

/** Returns the configuration in force and any pending one. A static ensemble has neither. */
export function recordedConfigs({ snapshot, runs }: StoredImage, { reconfigEnabled = false }: ServerConfig): readonly Config[] {
  const { committed, pending } = configsOf(configReader(reconfigEnabled), snapshot, runs);
  return [committed, pending].filter((config) => config !== undefined);
}

/**
 * Returns the image with which a server starts. `abandonVoters` may rewrite the store first.
 *
 * @throws Error if the server could not reach the recorded members, or might split their ensemble.
 */
export async function imageAtStart(storage: Storage, image: StoredImage, config: ServerConfig, log = silent): Promise<StoredImage> {
  const recorded = recordedConfigs(image, config);
  const leavesFormerVoters = checkFounder(image, config, log) || (await checkSurvivor(image, recorded, config));
  const obstacle = obstacleOf(recorded, config);
  const { voters } = ensembleConfigOf(config);
  const omitsVoter = recorded.some((each) => each.voters.some((voter) => !voters.includes(voter)));
  const { sid = 1, dataDir = 'the store', abandonVoters = false } = config;
  if (abandonVoters && (omitsVoter || obstacle !== undefined)) {
    if (image.damage !== undefined) throw new Error(`${dataDir} is damaged, and cannot found a new ensemble: quorate doctor says more`);
    await checkAbandoned(recorded, config, log);
    warnAloud(log, { sid }, leavingWarning(voters));
    // The note comes first. After a crash, a store that still has its configuration drops it.
    if (config.dataDir !== undefined) await saveSurvivors(config.dataDir, voters);
    return await leaveEnsemble(storage, image);
  }
  if (abandonVoters) warnAloud(log, { sid }, leavesFormerVoters ? leavingWarning(voters) : abandonWarning(image, recorded, voters));
  const choosesVoters = recorded.length === 0 && config.join === undefined && config.transport === undefined;
  const listens = choosesVoters && image.mark === undefined ? listeningOf(config) : undefined;
  if (listens !== undefined) log.info({ sid, waitsFor: 'a call' }, listeningText(config, listens));
  const halving = choosesVoters && !leavesFormerVoters ? halvingWarning(image, sid, voters) : undefined;
  if (halving !== undefined) warnAloud(log, { sid }, halving);
  // Zab itself abandons the voters of a static ensemble, which only the mark names.
  if (
    abandonVoters &&
    recorded.length === 0 &&
    image.damage === undefined &&
    image.mark?.voters?.some((voter) => !voters.includes(voter)) === true
  )
    return await skipLostEpochs(storage, image);
  if (obstacle === undefined) return image;
  throw new Error(
    `${dataDir} ${obstacle}. Only if the others are lost for ever, go on without them, and without the writes that only they have, by abandonVoters, or --abandon-voters`,
  );
}

/** Returns why a server with these options cannot reach the recorded members, if it cannot. */
function obstacleOf(recorded: readonly Config[], config: ServerConfig): string | undefined {
  if (config.transport !== undefined) return undefined;
  const members = [...new Set(recorded.flatMap(membersOf))];
  if (isStandalone(config) && members.every((sid) => sid === (config.sid ?? 1))) return undefined;
  const belongs = `belongs to an ensemble with the members ${members.join(', ')}`;
  if (recorded.some(({ addresses }) => addresses === undefined)) return `${belongs}, which have no addresses: open it with openEnsemble`;
  if (!isStandalone(config)) return undefined;
  return `${belongs}, and cannot be served alone: give its server.N line, reconfigEnabled=true and standaloneEnabled=false`;
}

/**
 * Turns a member's store into a founder's, like a restored backup. The mark is written first. After
 * a crash between the writes, the store is a member's without a vote, and this can be repeated. In
 * the opposite order, it would keep its vote in the old ensemble without that configuration.
 */
async function leaveEnsemble(storage: Storage, image: StoredImage): Promise<StoredImage> {
  const { snapshot, mark, acceptedEpoch } = detachedImage(image, realClock.wallNow());
  await completed((done) => storage.saveMark(mark, done));
  await completed((done) => storage.saveAcceptedEpoch(acceptedEpoch, done));
  await completed((done) => storage.installSnapshot(handOutTo(storage)(snapshot), [], done));
  return { ...image, mark, acceptedEpoch, snapshot, runs: [] };
}

/** Passes the epochs that the abandoned voters may have had, so that no zxid is used again. */
async function skipLostEpochs(storage: Storage, image: StoredImage): Promise<StoredImage> {
  const acceptedEpoch = epochAfterLoss(databaseOf(image).tree, image.acceptedEpoch, realClock.wallNow());
  await completed((done) => storage.saveAcceptedEpoch(acceptedEpoch, done));
  return { ...image, acceptedEpoch };
}

/** Returns the image of a founder's store that has the readable data of a member's store. */
export function detachedImage(image: StoredImage, wallMs: number): StoredImage & { readonly snapshot: Snapshot } {
  const database = databaseOf(image);
  forgetMembers(database);
  const snapshot = { zxid: database.lastZxid, pieces: [...database.snapshot()] };
  const currentEpoch = Math.max(image.currentEpoch, epochOf(snapshot.zxid));
  const mark = founderMark(nameOf(image.mark?.ensembleId ?? ''), snapshot.zxid);
  const acceptedEpoch = epochAfterLoss(database.tree, Math.max(image.acceptedEpoch, currentEpoch), wallMs);
  return { acceptedEpoch, currentEpoch, snapshot, runs: [], mark };
}
