/** The names of the rules that the monitors check. */

export const NO_EARLY_CALLBACK = 'no callback runs before the method has returned';
export const ONE_CALLBACK = 'a callback runs once';
export const REPEATED_NOTIFICATION = 'a notification that is repeated arrives again';

/** The rules of a transport. */
export const RULES = {
  noLoss: 'no message is lost',
  once: 'a message arrives once',
  inOrder: 'messages arrive in order',
  unchanged: 'a message arrives unchanged',
  ownChannel: 'a message arrives on the channel on which it was sent',
  rightPeer: 'traffic reaches the right server and names its sender',
  noSilence: 'an open channel keeps delivering',
  staysOpen: 'a channel stays open until one end closes it',
  quietAfterClose: 'nothing is reported after close or stop',
  closeReported: 'a close is reported to the other end',
} as const;

export const STORAGE_RULES = {
  inOrder: 'calls take effect and complete in order',
  quietAfterClose: 'no callback runs after close',
  read: 'readLog returns what was appended',
  kept: 'a restart keeps every completed call',
} as const;

/** Returns a rule as the lists `unreached` name it. */
export function nameRule(rule: string): string {
  return `the rule "${rule}"`;
}
