const names = ['ruok', 'envi', 'isro', 'gtmk', 'stmk', 'conf', 'cons', 'crst', 'dirs', 'dump'] as const;
const moreNames = ['hash', 'mntr', 'srst', 'srvr', 'stat', 'wchc', 'wchp', 'wchs'] as const;

/** The name of a four-letter word. */
export type WordName = (typeof names | typeof moreNames)[number];

/** ZooKeeper's four-letter words; `../monitoring/four-letter-words.ts` has their answers. */
export const WORD_NAMES: readonly WordName[] = [...names, ...moreNames];

export function isWordName(text: unknown): text is WordName {
  return WORD_NAMES.includes(text as WordName);
}
