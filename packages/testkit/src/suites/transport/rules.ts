/** The rules that are checked at every event of every test of a transport. */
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
