/** The options that the last release had, each with the step that its users must take. */
const STEPS = {
  blockingFlush: 'remove it, because it had no effect',
  compatibleWith:
    'remove it, and deploy that with Quorate 0.10.0 first. That converts your queues and limiters, after which Quorate 0.4 cannot open them',
  formatMax: 'remove it. The machine may then begin a format that Quorate 0.4 cannot open',
  log: 'rename it to logger',
  rollingUpgradeFrom: 'remove it, once no process with Quorate 0.1 uses the same path',
} as const;

/** Returns the step for an option that was removed; undefined for any other name. */
export function stepForRemoved(name: string): string | undefined {
  return Object.hasOwn(STEPS, name) ? STEPS[name as keyof typeof STEPS] : undefined;
}
