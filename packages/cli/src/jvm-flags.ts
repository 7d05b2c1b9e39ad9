/** Reads Java's system properties from the variables that ZooKeeper's scripts pass to `java`. */

/**
 * Returns the `-Dname=value` words of some variables. As in the scripts, white space alone
 * separates words, and a later word overrides an earlier one.
 */
export function jvmProperties(...variables: readonly (string | undefined)[]): ReadonlyMap<string, string> {
  const words = variables.flatMap((variable) => variable?.split(/\s+/) ?? []);
  return new Map(
    words.flatMap((word) => {
      const [, name, value = ''] = /^-D([^=]+)(?:=(.*))?$/.exec(word) ?? [];
      return name === undefined ? [] : [[name, value] as const];
    }),
  );
}

/** Makes the system's Kerberos library read the `krb5.conf` that Java would read. */
export function useKrb5Conf(properties: ReadonlyMap<string, string>): void {
  const path = properties.get('java.security.krb5.conf');
  if (path !== undefined) process.env.KRB5_CONFIG = path;
}
