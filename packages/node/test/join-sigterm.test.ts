import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { onSigterm } from '../src/join/sigterm.js';

afterEach(() => void vi.restoreAllMocks());

function listeningMember(closed = Promise.resolve()) {
  const member = { retire: vi.fn(async () => {}), close: vi.fn(() => closed) };
  onTestFinished(onSigterm(member));
  return member;
}

test('without another listener, the process exits after all of its members have closed', async () => {
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  let finish = (): void => {};
  const slow = new Promise<void>((resolve) => {
    finish = resolve;
  });
  listeningMember(slow);
  listeningMember();
  process.emit('SIGTERM');
  await new Promise(setImmediate);
  expect(exit).not.toHaveBeenCalled();
  finish();
  await vi.waitFor(() => expect(exit).toHaveBeenCalledWith(143));
});

test("with the service's own listener, the member only retires", () => {
  process.once('SIGTERM', () => {});
  const member = listeningMember();
  process.emit('SIGTERM');
  expect(member.retire).toHaveBeenCalledOnce();
  expect(member.close).not.toHaveBeenCalled();
  expect(process.listenerCount('SIGTERM')).toBe(0);
});
