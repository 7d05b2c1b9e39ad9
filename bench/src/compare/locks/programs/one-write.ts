/** The callers of no lock at all. A cycle is one setData, which is the least that a lock costs. */
import { connect } from '@quorate/node';
import { runCallers } from '../callers.js';

await runCallers(async ({ ports: [leader] }) => {
  const client = await connect(`127.0.0.1:${leader}`);
  await client.ensurePath('/one-write');
  return (_name, task) => client.setData('/one-write', '').then(task);
});
