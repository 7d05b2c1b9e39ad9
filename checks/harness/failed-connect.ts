import { Socket } from 'node:net';
import { CONNECT_TIMEOUT_MS } from '@quorate/client/internal';
import { connect } from '@quorate/node';
import { VirtualClock } from '@quorate/ports';
import { vi } from 'vitest';

/**
 * Returns the error of a `connect` that cannot succeed. The first attempt is real. Then `giveUp`
 * runs, which by default lets the default timeout pass in virtual time.
 */
export async function failedConnect(
  address: string,
  options: Parameters<typeof connect>[1],
  giveUp = (clock: VirtualClock): void => void clock.advance(CONNECT_TIMEOUT_MS),
): Promise<unknown> {
  const clock = new VirtualClock();
  const dial = vi.spyOn(Socket.prototype, 'connect');
  const outcome = connect(address, { ...options, clock }).catch((error: unknown) => error);
  clock.advance(0);
  const socket = dial.mock.contexts[0] as Socket;
  dial.mockRestore();
  await Promise.race([outcome, new Promise((resolve) => socket.once('close', resolve))]);
  giveUp(clock);
  return outcome;
}
