import { Ensemble } from 'quorate';
import { defineMachine, openCaller, openMachine } from 'quorate/machine';

const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
const ensemble = await Ensemble.start();
const replica = await openMachine(await ensemble.connect(), '/counter', counter);
const caller = await openCaller(await ensemble.connect(), '/counter', counter);

console.log(await caller.submit('add'), caller.isReplica); // → 1 false

await caller.close();
await replica.close();
await ensemble.close();

export {};
