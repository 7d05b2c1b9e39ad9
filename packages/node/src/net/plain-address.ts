/**
 * Strips the prefix of an IPv4-mapped IPv6 address, so that `ip` ACLs match on either kind of
 * socket.
 */
export function plainAddress(address: string | undefined): string {
  return (address ?? '').replace(/^::ffff:(?=\d+\.)/, '');
}
