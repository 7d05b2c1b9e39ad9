import { Permission } from './acl.js';

/** The permission letters, in the order of zkCli.sh. */
const LETTERS = [
  ['c', Permission.CREATE],
  ['d', Permission.DELETE],
  ['r', Permission.READ],
  ['w', Permission.WRITE],
  ['a', Permission.ADMIN],
] as const;

/** Formats permissions as letters; all permissions are `cdrwa`. */
export function permissionLetters(perms: number): string {
  return LETTERS.map(([letter, bit]) => ((perms & bit) === 0 ? '' : letter)).join('');
}

/** Parses permission letters, ignoring unknown ones. */
export function permissionsOf(letters: string): number {
  return LETTERS.reduce((perms, [letter, bit]) => (letters.includes(letter) ? perms | bit : perms), 0);
}
