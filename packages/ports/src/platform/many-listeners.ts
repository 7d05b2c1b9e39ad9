import { platform } from './platform.js';

interface Events {
  setMaxListeners(count: number, target: object): void;
}

/**
 * Allows a signal any number of listeners. From the eleventh on, Node 20 warns of a leak; other
 * platforms do not.
 */
export function allowManyListeners(signal: object): void {
  const events = platform.process?.getBuiltinModule?.('node:events') as Events | undefined;
  try {
    events?.setMaxListeners(0, signal);
  } catch {
    // The signals of jsdom are not Node's: Node refuses them here, and never warns of them.
  }
}
