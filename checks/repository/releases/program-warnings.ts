/** The warnings that the programs of the releases cause on purpose. */
const WARNINGS = [
  // One program pauses a job.
  /^Quorate: the job "cleanup" is paused.*\n/m,
  // One finds a bug, which is reported before it is shrunk.
  /^.* is being shrunk, .*"written once".*\n.*--trace-warnings.*\n/m,
  // Some found an ensemble on a medium, and kill server 3. The other servers report that.
  /^Quorate: these servers have no coordinator yet.*\n/gm,
  /^(server [12]: |Quorate: )?a channel to \w+\.3 was closed: nothing has arrived.*\n/gm,
  // So does a coordinator, if it has drawn that server, or if that server was the leader.
  /^Quorate: (the ZooKeeper client is CONNECTING|the coordinator is not ready: no server can be reached).*\n/gm,
];

/** Returns the programs' output without the warnings that they cause on purpose. */
export function withoutIntendedWarnings(printed: string): string {
  return WARNINGS.reduce((rest, warning) => rest.replace(warning, ''), printed);
}
