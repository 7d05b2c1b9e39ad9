/** An idle instance of a service. It answers each message with its processor time. */
import { type JoinOptions, joinEnsemble } from '@quorate/node';

const options: Pick<JoinOptions, 'listen' | 'members' | 'secret'> = JSON.parse(process.argv[2] as string);

process.on('disconnect', () => process.exit());
await joinEnsemble({ name: 'bench', dataDir: 'data', ...options });
process.on('message', () => process.send?.(process.cpuUsage()));
process.send?.('ready');
