/**
 * Signals that are true to the clock. The timer that aborts a signal cannot run while the process
 * stalls, and the code that follows the stall runs before that timer.
 */

const CHECK = Symbol('check');
const SEEN = Symbol('seen');

interface CheckedSignal extends AbortSignal {
  readonly [CHECK]: () => void;
  readonly [SEEN]?: () => void;
}

/** All signals share these, so that a signal costs no closures and keeps a common shape. */
const CHECKING_MEMBERS: PropertyDescriptorMap = {
  aborted: {
    configurable: true,
    get(this: CheckedSignal) {
      return readAfterCheck(this, 'aborted');
    },
  },
  reason: {
    configurable: true,
    get(this: CheckedSignal) {
      return readAfterCheck(this, 'reason');
    },
  },
  throwIfAborted: {
    configurable: true,
    writable: true,
    value(this: CheckedSignal) {
      if (this.aborted) throw this.reason;
    },
  },
};

/**
 * Returns a controller whose signal calls `check` before each use of `aborted`, `reason` and
 * `throwIfAborted`, until it has aborted. The signal is the platform's own, so every API takes it.
 *
 * @param check aborts the controller if that is due.
 * @param onSeen is called at each such use that shows the abort.
 */
export function checkedController(check: () => void, onSeen?: () => void): AbortController {
  const controller = new AbortController();
  if (onSeen !== undefined) Object.defineProperty(controller.signal, SEEN, { value: onSeen });
  Object.defineProperties(Object.defineProperty(controller.signal, CHECK, { value: check }), CHECKING_MEMBERS);
  return controller;
}

function readAfterCheck(signal: CheckedSignal, name: 'aborted' | 'reason'): unknown {
  const inherited: object = Object.getPrototypeOf(signal);
  if (!Reflect.get(inherited, 'aborted', signal)) signal[CHECK]();
  if (signal[SEEN] !== undefined && Reflect.get(inherited, 'aborted', signal)) signal[SEEN]();
  return Reflect.get(inherited, name, signal);
}
