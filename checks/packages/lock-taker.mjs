/**
 * Tries to lock a directory, up to a number of times. It prints the last result, and then keeps the
 * lock until its input has ended.
 */
import { once } from 'node:events';
import { FileDisk } from 'quorate/node';

const [directory = '', attempts = '1'] = process.argv.slice(2);

let result = 'LOCKED';
for (let left = Number(attempts); left > 0 && result === 'LOCKED'; left--) {
  const disk = FileDisk.open(directory);
  result = await new Promise((resolve) => disk.lock((error) => resolve(error?.code ?? 'taken')));
  if (result !== 'taken') disk.close();
}
console.log(`result ${result}`);
await once(process.stdin.resume(), 'end');
