/** Subscribes to the diagnostics channels of the client during a test file, as a tracer does. */
import { channel, tracingChannel } from 'node:diagnostics_channel';
import { afterAll, expect } from 'vitest';

const ignore = (): void => {};
const handlers = { start: ignore, end: ignore, asyncStart: ignore, asyncEnd: ignore, error: ignore };

// The tests of the other packages use clients without a subscriber.
if (/packages[\\/](client|recipes)[\\/]/.test(expect.getState().testPath ?? '')) {
  const states = channel('quorate:client.state');
  const calls = tracingChannel('quorate:client.call');
  states.subscribe(ignore);
  calls.subscribe(handlers);
  afterAll(() => {
    states.unsubscribe(ignore);
    calls.unsubscribe(handlers);
  });
}
