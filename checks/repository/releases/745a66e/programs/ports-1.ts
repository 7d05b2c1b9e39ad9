import { randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';

const clock = new VirtualClock();
clock.setTimer(3_600_000, () => console.log('an hour has passed')); // → an hour has passed
clock.advance(3_600_000);

const random = new SeededRandom(7);
console.log(randomBelow(random, 100), randomBelow(random, 100)); // → 1 27

export {};
