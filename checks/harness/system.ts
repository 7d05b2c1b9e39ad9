/** The conditions of tests that not every system can run: `test.runIf(IS_LINUX)(…)`. */

/** True if there are /proc, `LD_PRELOAD` and GNU's tools, and all of 127.0.0.0/8 is local. */
export const IS_LINUX = process.platform === 'linux';

/** True if there are signals that a process can catch, modes of files, socket files and `sh`. */
export const IS_POSIX = process.platform !== 'win32';
