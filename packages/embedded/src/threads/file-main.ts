/**
 * The program of the thread that runs the server of `file:`. It has no port, peer or login.
 *
 * So a service's bundle has two programs, with 2.4 MB together.
 */
import { hostFile } from '../host/file-host.js';
import { FILE_PURPOSE } from '../host/host-monitor.js';
import { codeCacheSaver } from './code-cache.js';
import { data, log, runCandidate } from './run-thread.js';

const { directory, minFencingToken, memoryBytes } = data;
const saveCode = codeCacheSaver(data.program);
runCandidate({
  purpose: FILE_PURPOSE,
  async start(signal) {
    const server = await hostFile(directory, log, signal, { minFencingToken, memoryBytes });
    // V8 has now compiled the functions of a start, and a short script has not ended yet.
    saveCode();
    return server;
  },
});
