/** Returns what none of these runs has reached. */
export function unreachedByAll(runs: readonly { readonly unreached: readonly string[] }[]): string[] {
  return runs[0]?.unreached.filter((item) => runs.every(({ unreached }) => unreached.includes(item))) ?? [];
}
