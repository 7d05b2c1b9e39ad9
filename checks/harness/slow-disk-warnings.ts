/** The warnings that a sound program on the real clock prints if its disk is slow or busy. */
const WARNINGS = [
  // The server of `file:` has waited some ticks for the first write to a new directory.
  /^Quorate: no leader: 1 of 1 voters has no vote yet: 1\n/gm,
  // A write is slow. The warnings of a hung write and of a sick server do not match.
  /^Quorate: the disk is slow: a write to the log has taken [\d.]+ s\. Check the volume of the data directory\n/gm,
];

/** Returns a program's output without the warnings of a slow disk, so that it can be compared. */
export function withoutSlowDiskWarnings(printed: string): string {
  return WARNINGS.reduce((rest, warning) => rest.replace(warning, ''), printed);
}
