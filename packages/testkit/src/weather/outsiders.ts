/**
 * Permanent faults for the servers outside the core in the liveness phase. The core must recover
 * whatever state these servers are in.
 */
import type { Sid } from '@quorate/zab';
import { millis, pick } from '../world/random-streams.js';
import { pairs, type Scene } from './scene.js';

/** The permanent faults. A deaf server is twice as likely, because it can win elections. */
const STATES = ['dead', 'deaf', 'deaf', 'mute', 'isolated', 'restarting', 'full', 'still'] as const;

export function breakForEver(scene: Scene, sid: Sid, core: readonly Sid[]): void {
  const { ensemble, network, random } = scene;
  const state = pick(random, STATES);
  scene.seen('server broken for ever');
  scene.note(`S${sid} is ${state} from now on`);
  scene.shutOffClients(sid);
  switch (state) {
    case 'dead':
      scene.crash(sid);
      return;
    case 'deaf':
      scene.restart(sid);
      network.cutForEver(pairs(core, [sid]));
      return;
    case 'mute':
      scene.restart(sid);
      network.cutForEver(pairs([sid], core));
      return;
    case 'isolated':
      scene.restart(sid);
      network.cutForEver([...pairs(core, [sid]), ...pairs([sid], core)]);
      return;
    case 'restarting':
      restartForEver(scene, sid);
      return;
    case 'full':
      scene.restart(sid);
      ensemble.disk(sid).isFull = true;
      return;
    case 'still':
      scene.restart(sid);
      ensemble.process(sid)?.pause();
      return;
  }
}

/**
 * Crashes and restarts a server forever. It stays down until the core has its own leader, because a
 * server that returns during the election may legitimately win it.
 */
function restartForEver(scene: Scene, sid: Sid): void {
  scene.crash(sid);
  scene.later(millis(scene.random, 1500, 4000), () => {
    scene.restart(sid);
    scene.later(millis(scene.random, 50, 4000), () => restartForEver(scene, sid));
  });
}
