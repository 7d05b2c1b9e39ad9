/**
 * One of our three processes. The first argument is `zab`, `queried` for the same with both copies
 * of the state at work, or `client`. `group.ts` describes the others, the input and the output.
 */
import { createInterface } from 'node:readline';
import { defineMachine, type MachineReplica, openMachine } from '@quorate/machine';
import { joinEnsemble, startMachine } from '@quorate/node';

const tally = defineMachine({
  name: 'tally',
  initial: () => ({ bytes: 0 }),
  commands: { add: (state, command: Uint8Array) => (state.bytes += command.length) },
});

interface Place {
  readonly replica: MachineReplica<{ bytes: number }, typeof tally.commands>;
  leads(): boolean;
}

const [variant, sidText, dataDir = '', ...addresses] = process.argv.slice(2);
const sid = Number(sidText);

async function onZab(): Promise<Place> {
  const peers = Object.fromEntries(addresses.map((address, at) => [at + 1, address]));
  const replica = await startMachine(tally, { sid, dataDir, peers });
  await replica.ready();
  if (variant === 'queried') await replica.read(({ bytes }) => bytes);
  return { replica, leads: () => replica.status.leader === sid };
}

async function throughClient(): Promise<Place> {
  const { client, member } = await joinEnsemble({ name: 'tally', dataDir, listen: addresses[sid - 1] as string, members: addresses });
  return { replica: await openMachine(client, '/tally', tally), leads: () => member.server?.status.mode === 'leader' };
}

/** Returns the commands per second of callers that each wait for one result at a time. */
async function measure({ replica }: Place, [bytes = 0, callers = 0, timeMs = 0]: readonly number[]): Promise<number> {
  const command = new Uint8Array(bytes);
  const began = performance.now();
  let applied = 0;
  const call = async (): Promise<void> => {
    for (; performance.now() < began + timeMs; applied++) await replica.submit('add', command);
  };
  await Promise.all(Array.from({ length: callers }, call));
  return (applied * 1_000) / (performance.now() - began);
}

const place = await (variant === 'client' ? throughClient() : onZab());
console.log('ready');
for await (const line of createInterface({ input: process.stdin }))
  console.log(place.leads() ? await measure(place, line.split(' ').map(Number)) : 0);
process.exit();
