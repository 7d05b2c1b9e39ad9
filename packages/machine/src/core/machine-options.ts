/** The options of a replica that do not depend on its log. */
export interface MachineOptions {
  /** The size of the largest command. Default: 512 KiB, or what the log carries if that is less. */
  readonly commandBytesMax?: number | undefined;
  /** The number of submits and reads that may wait. Further ones are refused. Default: 100,000. */
  readonly callsMax?: number | undefined;
  /** The size of the commands that may wait. Default: 64 MiB. */
  readonly callBytesMax?: number | undefined;
  /** The size of the encoded state above which commands are refused. Default: 256 MiB. */
  readonly stateBytesMax?: number | undefined;
  /** The time after which a call fails. It may be `Infinity`. Default: 30,000. */
  readonly timeoutMs?: number | undefined;
  /**
   * The time from a command to the next comparison of the replicas. A large state is compared less
   * often than the results. Default: 200.
   */
  readonly compareEveryMs?: number | undefined;
}

export type Limits = { readonly [Name in keyof MachineOptions]-?: number };

const MIB = 1024 * 1024;

const DEFAULTS: Limits = {
  commandBytesMax: MIB / 2,
  callsMax: 100_000,
  callBytesMax: 64 * MIB,
  stateBytesMax: 256 * MIB,
  timeoutMs: 30_000,
  compareEveryMs: 200,
};

/** The names of the options. */
export const MACHINE_OPTIONS = Object.keys(DEFAULTS) as readonly (keyof MachineOptions)[];

/** @throws TypeError that names an invalid option. */
export function limitsOf(options: MachineOptions): Limits {
  const limits = { ...DEFAULTS };
  for (const name of MACHINE_OPTIONS) {
    const { [name]: value = DEFAULTS[name] } = options;
    if (typeof value !== 'number' || !(value > 0)) throw new TypeError(`${name} must be a number above 0, not ${String(value)}`);
    limits[name] = value;
  }
  return limits;
}
