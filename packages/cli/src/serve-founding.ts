/**
 * Decides what `quorate serve` does with an empty directory
 * (docs/operating/recovery.md#bootstrap-a-cluster).
 */
import type { ServerConfig, ZooCfg } from '@quorate/node';
import { ensembleConfigOf, isStandalone } from '@quorate/system/internal';

interface Given {
  readonly hasFile: boolean;
  readonly create?: boolean | undefined;
  readonly import?: boolean | undefined;
}

/** Returns the options for an only voter. Several voters ask each other, and need none. */
export function loneFoundingOf({ config, hasOwnDynamicFile }: ZooCfg, given: Given): Pick<ServerConfig, 'autocreate' | 'listensFirst'> {
  if (given.create === true) return { autocreate: true, listensFirst: true };
  if (config.autocreate === false || ensembleConfigOf(config).voters.length > 1) return {};
  // As in Apache ZooKeeper, a zoo.cfg is enough for a standalone server. Any other may be a member
  // that has lost its disk, unless a script lists the current members for it at each start.
  const isOrdered = config.autocreate ?? (given.hasFile && (isStandalone(config) || hasOwnDynamicFile === true));
  // An import that finds no data has the wrong directory.
  return { autocreate: isOrdered && given.import !== true, listensFirst: true };
}
