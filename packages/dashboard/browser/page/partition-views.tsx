/** The list of the groups of partitions. */
import type { ComponentChildren, JSX } from 'preact';
import type { PartitionGroup } from '../../src/answers/coordination.js';
import { Badge, PathLink, SessionLink, Table } from './parts.js';
import { counted } from './words.js';

export function PartitionGroups({ rows }: { readonly rows: readonly PartitionGroup[] }): JSX.Element {
  const columns: Record<string, (group: PartitionGroup) => ComponentChildren> = {
    Group: ({ path, name }) => <PathLink path={path}>{name}</PathLink>,
    Size: ({ count, readCount, memberCount, readMemberCount, hasEqualLists }) => (
      <>
        {counted(count, 'partition')} {readCount < count && <small>only {readCount} are read</small>}{' '}
        {readMemberCount < memberCount && (
          <small>
            only the lists of {readMemberCount} of {counted(memberCount, 'member')} are read
          </small>
        )}{' '}
        {!hasEqualLists && <Badge tone="amber">the lists differ</Badge>}
      </>
    ),
    Owners: ({ owners }) => (
      <ul>
        {owners.map(({ session, instance, partitions }) => (
          <li key={session}>
            <SessionLink id={session}>{instance}</SessionLink> <small class="wraps">{partitions.join(', ')}</small>
          </li>
        ))}
      </ul>
    ),
    'Without an owner': ({ unowned }) =>
      unowned.length === 0 ? <span class="muted">none</span> : <span class="wraps">{unowned.join(', ')}</span>,
  };
  return <Table rows={rows} keyOf={({ path }) => path} columns={columns} />;
}
