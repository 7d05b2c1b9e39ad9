import { existsSync, readFileSync } from 'node:fs';

export interface ExportedName {
  readonly name: string;
  readonly isType: boolean;
  /** The text of the name's deprecation, if it has one. */
  readonly advice: string | undefined;
}

const LIST = /^export (type )?\{([^}]*)\} from .*/gm;
const ITEM = /(?:@deprecated(.*?)\*\/\s*)?(\w[\w ]*)/gs;
const OTHER_COMMENT = /\/\*(?![\s*]*@deprecated).*?\*\//gs;

/**
 * Returns the names that `packages/FILE` lists, or none if there is no such file.
 *
 * @throws if the file exports in another way, which would hide a name.
 */
export function exportedNames(file: string): ExportedName[] {
  const url = new URL(`../packages/${file}`, import.meta.url);
  const text = existsSync(url) ? readFileSync(url, 'utf8').replace(OTHER_COMMENT, '') : '';
  const [other] = /^export (?!\* from '\.\/deprecated\.js').*/m.exec(text.replace(LIST, '')) ?? [];
  if (other !== undefined) throw new Error(`${file} must have the form export { NAME } from 'FILE', not: ${other}`);
  return [...text.matchAll(LIST)].flatMap(([, onlyTypes, list = '']) =>
    Array.from(list.matchAll(ITEM), ([, advice, item = '']) => ({
      name: item.trim().replace(/.* /, ''),
      isType: onlyTypes !== undefined || item.startsWith('type '),
      advice: advice?.replace(/\n *\*/g, '').trim(),
    })),
  );
}
