import { defineMachine, openMachine } from 'quorate/machine';
import { virtualEnsemble } from 'quorate/testkit';

const kitchen = defineMachine({
  name: 'kitchen',
  initial: () => new Set<string>(),
  commands: {
    boil(pots, pot: string, { after }) {
      pots.add(pot);
      after(300_000, 'finish', pot, { key: pot });
    },
    finish(pots, pot: string, { emit }) {
      pots.delete(pot);
      emit('ready', pot);
    },
  },
});

const ensemble = await virtualEnsemble();
const replica = await openMachine(await ensemble.connect(), '/kitchen', kitchen);
replica.handle('ready', (pot) => console.log(pot));
await replica.submit('boil', 'eggs');

await ensemble.advance(360_000); // → eggs
await replica.close();
await ensemble.close();

export {};
