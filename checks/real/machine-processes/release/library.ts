/** The functions that start a replica. This file is also bundled with the code of the release. */
export { openMachine } from '@quorate/machine';
export { connect, startMachine } from '@quorate/node';
