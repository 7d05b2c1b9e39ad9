import type { Random } from '../random.js';
import { platform } from './platform.js';

/** The number of words that are drawn at a time. A call of the platform costs microseconds. */
const WORDS = 256;

function createRealRandom(): Random {
  const words = new Uint32Array(WORDS);
  let next = WORDS;
  return {
    uint32() {
      if (next === WORDS) {
        platform.crypto.getRandomValues(words);
        next = 0;
      }
      return words[next++] as number;
    },
  };
}

/** The cryptographic random numbers of the platform. */
export const realRandom: Random = createRealRandom();
