/**
 * The four-letter words that `listen` answers by default. They change nothing, and name no znode,
 * session, client, user or path.
 */
import type { Server } from '@quorate/server';
import { enviText, isroText, mntrText, NOT_RUNNING, notAllowedText, serverMode, serverValues, srvrText } from './server-report.js';
import { FULL_VERSION } from './server-version.js';
import { isWordName } from './word-names.js';

/**
 * Returns the reply to a word, or undefined for an unknown word.
 * @param server the server whose figures are reported; undefined if there is none.
 */
export function answerHarmlessWord(word: string, server: Server | undefined): string | undefined {
  if (!isWordName(word)) return undefined;
  const mode = server && serverMode(server, server.config.voters.length + (server.config.observers?.length ?? 0) === 1);
  switch (word) {
    case 'ruok':
      return 'imok';
    case 'envi':
      return enviText([
        ['zookeeper.version', FULL_VERSION],
        ['node.version', process.versions.node],
      ]);
    case 'isro':
      return isroText(mode);
    case 'srvr':
      return server && mode ? srvrText(server, mode) : NOT_RUNNING;
    case 'mntr':
      return server && mode ? mntrText(serverValues(server, mode)) : NOT_RUNNING;
    default:
      return notAllowedText(word);
  }
}
