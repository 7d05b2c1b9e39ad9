/**
 * Strips the prefix of an IPv4-mapped IPv6 address, so that `ip` ACLs match on either kind of
 * socket.
 */
export function plainAddress(address: string | undefined): string {
  return (address ?? '').replace(/^::ffff:(?=\d+\.)/, '');
}

/** Returns true if only this computer can reach the host. Does not resolve names. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(?:\.\d{1,3}){3}$/.test(host);
}
