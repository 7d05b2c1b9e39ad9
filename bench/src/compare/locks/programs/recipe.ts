/** The callers of `Lock.run`. */
import { connect } from '@quorate/node';
import { Lock } from 'quorate';
import { runCallers } from '../callers.js';

await runCallers(async ({ ports }, index) => {
  const client = await connect(`127.0.0.1:${ports[index]}`);
  return (name, task) => new Lock(client, `/locks/${name}`).run(task);
});
