/** The parts of a Kerberos principal (`KerberosName`). Every id of the scheme `sasl` is one. */

/** `primary/host@REALM`. A name without a realm is all `primary`, even if it has a slash. */
export interface Principal {
  readonly primary: string;
  readonly host: string | undefined;
  readonly realm: string | undefined;
}

const WITH_REALM = /^([^/@]*)(?:\/([^/@]*))?@([^/@]*)$/;

/** Splits a name. Returns undefined if it has several realms, or a realm and three components. */
export function parsePrincipal(name: string): Principal | undefined {
  if (!name.includes('@')) return { primary: name, host: undefined, realm: undefined };
  const parts = WITH_REALM.exec(name);
  return parts === null ? undefined : { primary: parts[1] as string, host: parts[2], realm: parts[3] };
}
