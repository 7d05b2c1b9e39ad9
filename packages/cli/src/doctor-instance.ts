/** The parts of `quorate doctor` for the directory of a `joinEnsemble` instance. */
import type { Examination, Verdict } from '@quorate/node';

type Instance = Exclude<Examination['instance'], undefined>;

export function instanceLines(directory: string, instance: Instance): string[] {
  if (instance === null) return [`${directory}: an instance of a service`];
  const { name, id, ensemble = 'none yet', sid, backup, outdatedStores } = instance;
  return [
    `${directory}: an instance of the service ${JSON.stringify(name)}`,
    `  instance   ${id}, ${sid === undefined ? 'not a member' : `server ${sid}`}`,
    `  ensemble   ${ensemble}`,
    ...(backup === undefined ? [] : [`  backup     ${backup}`]),
    ...outdatedStores.map((store) => `  set aside  ${store}: delete it once you need none of its writes`),
  ];
}

export function instanceAdvice(instance: Instance, verdict: Verdict, hasStore: boolean): string {
  const lastResort =
    'If the service has lost its majority for good, start all instances that have data, and run quorate recover, which may lose writes.';
  if (instance === null)
    return [
      'Its store may have writes that no other instance has. Keep a copy, and save them: quorate backup DIR BACKUP',
      'If the other instances serve, start this one with an empty directory: it copies their data.',
      'Otherwise take such a backup of every instance, and restore the one with the highest txn. The writes that it lacks are lost.',
    ].join('\n');
  if (verdict === 'DAMAGED')
    return `Keep a copy, and check the disk. Start the service: it copies what it lacks from the others, or says why it cannot.\n${lastResort}`;
  if (instance.isOutdated) return 'Its history is not that of its ensemble. Start the service: it sets this store aside, and joins again.';
  if (instance.backup !== undefined) return 'Start the service: its instances found a new ensemble from the backup.';
  if (!hasStore) return 'It has no data. Start the service: it copies the data of the others.';
  return `Nothing is lost: start the service. Never start this store with quorate serve.\n${lastResort}`;
}
