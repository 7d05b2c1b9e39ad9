/**
 * `npm run check fuzz` feeds random and mutated bytes to every reader of external data. A reader
 * may throw only its own error type, usually `ProtocolError`. It may allocate at most twice the
 * input size plus 64 KiB, even if the input claims 2^31 elements. Large valid inputs then test how
 * allocation grows.
 *
 * Next, a process with every kind of port gets malformed requests, frames, datagrams and WebSocket
 * messages. It must answer or close each connection, keep serving its clients, and leak no memory.
 *
 *     npm run check fuzz     a million inputs to readers, six thousand to ports
 *     npm run check fuzz -- --inputs 1e8 --seed 7
 *     npm run check fuzz -- --only peer
 *     npm run check fuzz -- --only ports --port-inputs 1e5
 *
 * Exits with 1 if an input breaks a rule, and prints that input in hex.
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../../harness/command-line.ts';
import { tryPorts } from './ports/try-ports.ts';
import { tryReaders } from './try-readers.ts';

const INPUTS = 1_000_000;
const PORT_INPUTS = 6_000;
/** The value of `--only` that selects the ports. */
const PORTS = 'ports';

async function main(): Promise<boolean> {
  const options = {
    inputs: { type: 'string' },
    'port-inputs': { type: 'string' },
    seed: { type: 'string' },
    only: { type: 'string' },
  } as const;
  const { values } = parseArgs({ options });
  const inputs = whole('inputs', values.inputs ?? String(INPUTS), 1);
  const portInputs = whole('port-inputs', values['port-inputs'] ?? String(PORT_INPUTS), 1);
  const seed = whole('seed', values.seed ?? '1', 0);
  const areReadersRight = values.only === PORTS || (await tryReaders(inputs, seed, values.only));
  if (values.only !== undefined && values.only !== PORTS) return areReadersRight;
  const faults = await tryPorts(portInputs, seed);
  for (const fault of faults) console.error(`\n${fault}`);
  console.log(`\n${portInputs} inputs to ports, seed ${seed}: ${faults.length} faults.`);
  return areReadersRight && faults.length === 0;
}

await command(main);
