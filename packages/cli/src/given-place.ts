/** Parses the place that a command is given. It may be whatever `openCoordinator` takes. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type DirectoryPlace, directoryOf, directoryPlace } from '@quorate/embedded/internal';
import type { InstanceAccess } from '@quorate/node';
import { lenientFileText, pemText } from '@quorate/protocol/internal';
import { looksLikePath } from '@quorate/system/internal';
import { checkDirectory } from './given-directory.js';
import { readSmallFile } from './given-file.js';
import { type Io, UsageError } from './io.js';

export const PLACE_HELP = `PLACE is where the servers run:

  file:DIR, DIR         the directory of file:, of an instance, or of a server; running or not
  HOST:PORT --name NAME the listen address of an instance, and the name of its service
  HOST:PORT,…[/CHROOT]  separate servers
`;

export const ACCESS_HELP = `For the address of an instance, give the protection that its service has:

  --secret-file FILE    its secret (default: $QUORATE_SECRET)
  --key FILE, --cert FILE, --ca FILE
                        its tls, as PEM
  --insecure-peers      neither, although HOST is another computer
`;

export const accessOptions = {
  name: { type: 'string' },
  'secret-file': { type: 'string' },
  key: { type: 'string' },
  cert: { type: 'string' },
  ca: { type: 'string' },
  'insecure-peers': { type: 'boolean' },
} as const;

export type AccessValues = { readonly [Name in Exclude<keyof typeof accessOptions, 'insecure-peers'>]?: string | undefined } & {
  readonly 'insecure-peers'?: boolean | undefined;
};

export interface GivenDirectory {
  readonly kind: 'directory';
  readonly directory: string;
  /** True if the text began with `file:`. */
  readonly isFile: boolean;
}

export type GivenPlace =
  GivenDirectory | { readonly kind: 'instance'; readonly access: InstanceAccess } | { readonly kind: 'servers'; readonly hosts: string };

interface PlaceRules {
  readonly values: AccessValues;
  readonly io: Pick<Io, 'stop'>;
  /** The meaning of a text like `data` or `zk1/shop`, which could be a directory or a host. */
  readonly bareName: 'directory' | 'host';
}

/** @throws UsageError or TypeError that says what would be right. */
export function givenPlace(given: string, { values, io, bareName }: PlaceRules): GivenPlace {
  const text = given.trim();
  if (text === '') throw new UsageError('the place is empty: give file:DIR, a directory, or HOST:PORT');
  if (/^file:/i.test(text)) return { kind: 'directory', directory: directoryOf(text), isFile: true };
  if (isDirectory(given, bareName)) return { kind: 'directory', directory: given, isFile: false };
  if (/^memory(?::\d|$)/i.test(text))
    throw new UsageError('memory is inside one process, where no command reaches it: mount the dashboard there, or use file:DIR');
  if (/^[^/]*@/.test(text)) throw new UsageError('a connect string has no user: give USER:PASSWORD by --auth, or in QUORATE_AUTH');
  const { name } = values;
  if (name) return { kind: 'instance', access: { name, address: text, signal: io.stop, ...protectionOf(values) } };
  if (Object.keys(accessOptions).some((option) => option in values))
    throw new UsageError('give the HOST:PORT of an instance, and the --name of its service');
  return { kind: 'servers', hosts: text };
}

/** @throws UsageError if the directory is missing, closed to this user, or has no data. */
export async function existingDirectory(directory: string): Promise<DirectoryPlace> {
  checkDirectory(directory, 'give a data directory, or HOST:PORT for a server');
  const place = await directoryPlace(directory).catch((error: Error) => {
    throw new UsageError(`${directory} cannot be read (${error.message}): run this as the user of its server`, { cause: error });
  });
  if (place.kind === 'none') throw new UsageError(`${directory} is not a data directory: it has no Quorate or Apache ZooKeeper files`);
  return place;
}

function isDirectory(text: string, bareName: PlaceRules['bareName']): boolean {
  if (looksLikePath(text) || text.includes('\\')) return true;
  // A folder may be named after a host, so only that of a service takes the name from it.
  if (bareName === 'host') return existsSync(text.endsWith('/') ? text : join(text, 'store'));
  return existsSync(text) || !/^[^/]*[:,]|^memory$/i.test(text);
}

function protectionOf(values: AccessValues): Pick<InstanceAccess, 'secret' | 'tls' | 'insecurePeers'> {
  const { key, cert, ca, 'secret-file': secretFile, 'insecure-peers': insecurePeers } = values;
  if (key === undefined && cert === undefined && ca === undefined)
    return {
      insecurePeers,
      secret: secretFile === undefined ? process.env.QUORATE_SECRET || undefined : lenientFileText(read(secretFile)).trim(),
    };
  if (key === undefined || cert === undefined || ca === undefined || secretFile !== undefined)
    throw new UsageError('give --key, --cert and --ca together, and without --secret-file');
  return { insecurePeers, tls: { key: pemText(read(key), key), cert: pemText(read(cert), cert), ca: pemText(read(ca), ca) } };
}

function read(file: string): Buffer {
  try {
    return readSmallFile(file);
  } catch (error) {
    throw new UsageError(`${file} cannot be read: ${(error as Error).message}`, { cause: error });
  }
}
