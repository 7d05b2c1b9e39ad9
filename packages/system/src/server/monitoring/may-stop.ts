/** The admin route `/may-stop`, which tells `quorate may-stop` if a server is safe to stop. */
import type { Sid } from '@quorate/server';
import { hasQuorum } from '@quorate/zab';
import { slowDisksText, waitingText } from '../../logging/waiting-text.js';
import { type HttpAnswer, textAnswer } from '../../net/http/http-port.js';
import type { ServerView } from './server-view.js';

/** Returns 200 if a quorum remains without this server, 503 if not yet, and 409 if it never can. */
export function answerMayStop({ server }: ServerView): HttpAnswer {
  const ensemble = server.config;
  const { voters } = ensemble;
  const { sid, members, noLeaderReasons, slowDisks } = server;
  const staysWith = (others: readonly Sid[]): boolean => hasQuorum(ensemble, (each) => each !== sid && others.includes(each));
  if (!staysWith(voters))
    return textAnswer(
      409,
      voters.length === 1 ? `server ${sid} is the only one that votes` : `a quorum of ${voters.join(', ')} needs server ${sid}`,
    );
  if (members.length === 0)
    return textAnswer(503, `there is no leader${noLeaderReasons ? `: ${waitingText(noLeaderReasons, voters.length)}` : ''}`);
  const slow = voters.filter((each) => each !== sid && slowDisks.includes(each));
  if (staysWith(members.filter((each) => !slow.includes(each)))) return textAnswer(200, `a quorum stays without server ${sid}`);
  const missing = voters.filter((each) => each !== sid && !members.includes(each) && !slow.includes(each));
  const reasons = [
    ...(missing.length > 0 ? [`${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} not up to date, or not there`] : []),
    ...(slow.length > 0 ? [slowDisksText(slow)] : []),
  ];
  return textAnswer(503, `without server ${sid} there is no quorum: ${reasons.join('; ')}`);
}
