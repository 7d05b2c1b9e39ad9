/** Locks a directory and waits to be killed. */
import { FileDisk } from '../../src/store/file-disk.ts';

FileDisk.open(process.argv[2] as string).lock((error) => console.log(error ?? 'locked'));
process.stdin.resume();
