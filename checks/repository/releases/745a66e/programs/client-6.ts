import { Ensemble } from 'quorate';

const limit = {
  '~standard': {
    version: 1,
    vendor: 'hand',
    validate: (value: unknown) => (typeof value === 'number' && value > 0 ? { value } : { issues: [{ message: 'must be positive' }] }),
  },
} as const;
const ensemble = await Ensemble.start();
const client = await ensemble.connect();
const value = client.value('/limit', limit);
await value.update((old = 9) => old + 1);
console.log((await value.get()).value); // → 10
await value.set(-1).catch((error) => console.log(error.code, error.message)); // → INVALID_VALUE /limit: must be positive
await ensemble.close();

export {};
