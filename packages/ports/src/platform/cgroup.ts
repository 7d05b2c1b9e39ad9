/**
 * The memory that the cgroups of Linux allow this process. Node's `constrainedMemory` may miss the
 * limit of a parent, and takes a reservation of cgroup v1 for a limit (libuv, src/unix/linux.c).
 */

const V1 = { line: /^\d+:(?:[^:\n]*,)?memory(?:,[^:\n]*)?:(.*)$/m, mount: '/sys/fs/cgroup/memory' };
const V2 = { line: /^0::(.*)$/m, mount: '/sys/fs/cgroup' };

/** Returns the text of a file; undefined if it cannot be read. */
type ReadFile = (path: string) => string | undefined;

/**
 * Returns the least limit of the cgroup and its parents; `Infinity` if there is none.
 *
 * @param shownBytes the figure of the runtime. It counts too, unless it is a reservation.
 */
export function cgroupLimit(shownBytes: number, read: ReadFile): number {
  const membership = read('/proc/self/cgroup') ?? '';
  // If both versions are mounted, the memory controller belongs to the one that names it.
  const version = V1.line.test(membership) ? V1 : V2;
  const folders = foldersOf(version.mount, version.line.exec(membership)?.[1]);
  const sizesIn = (file: string, pattern = /^(\d+)$/m): number[] =>
    folders.map((folder) => Number(pattern.exec(read(`${folder}/${file}`) ?? '')?.[1])).filter((bytes) => bytes > 0);
  // Above `memory.high`, Linux stalls the process. `memory.low` and `memory.min` are reservations.
  if (version === V2) return Math.min(shownBytes, ...sizesIn('memory.max'), ...sizesIn('memory.high'));
  return Math.min(
    sizesIn('memory.soft_limit_in_bytes').includes(shownBytes) ? Infinity : shownBytes,
    ...sizesIn('memory.limit_in_bytes'),
    // This figure includes the parents that a container cannot see.
    ...sizesIn('memory.stat', /^hierarchical_memory_limit (\d+)$/m),
  );
}

/** Returns the folders from the mount down to a cgroup. A container may have only the first. */
function foldersOf(mount: string, path: string | undefined): string[] {
  const names = path?.split('/').filter((name) => name !== '');
  // The mount is no parent of a cgroup outside the namespace.
  if (names === undefined || names.includes('..')) return [];
  return [mount, ...names.map((_, at) => [mount, ...names.slice(0, at + 1)].join('/'))];
}
