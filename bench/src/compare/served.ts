/** A child process with one in-memory Quorate server on 127.0.0.1. It exits with its parent. */
import { listen } from '@quorate/node';
import { Ensemble } from 'quorate';

process.on('disconnect', () => process.exit());
const ensemble = await Ensemble.start({ servers: 1 });
const listener = await listen(ensemble, { host: '127.0.0.1', port: 0 });
process.send?.(listener.port);
