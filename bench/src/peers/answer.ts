/**
 * The main loop of a peer on Node. It prints the peer's name, and answers each line "BYTES
 * OUTSTANDING MS" with a rate.
 */
import { createRequire } from 'node:module';
import { createInterface } from 'node:readline';

/** Three nodes connected in memory. The first is the leader. */
export interface PeerEnsemble {
  /** Proposes `count` txns at once, and waits until they are committed. */
  commit(count: number): Promise<void> | void;
  /** Returns the number of txns that each node has applied. Called after the last commit. */
  applied(): Promise<readonly number[]> | readonly number[];
  stop(): void;
}

/** Loads packages from the folder given on the command line. */
export const requirePeer = createRequire(process.argv[2] as string);

export async function answer(name: string, begin: (payload: string) => Promise<PeerEnsemble> | PeerEnsemble): Promise<void> {
  console.log(name);
  for await (const line of createInterface({ input: process.stdin })) {
    const [bytes = 0, outstanding = 0, ms = 0] = line.split(' ').map(Number);
    const ensemble = await begin('x'.repeat(bytes));
    const start = performance.now();
    let proposed = 0;
    do {
      await ensemble.commit(outstanding);
      proposed += outstanding;
    } while (performance.now() < start + ms);
    const perSecond = (proposed * 1_000) / (performance.now() - start);
    const applied = await ensemble.applied();
    ensemble.stop();
    if (applied.length !== 3 || applied.some((count) => count !== proposed))
      throw new Error(`of ${proposed} txns ${applied.join(', ')} were applied`);
    console.log(perSecond);
  }
}
