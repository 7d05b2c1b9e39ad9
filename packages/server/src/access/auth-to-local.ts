/**
 * The rules that map a principal to a short name (`zookeeper.security.auth_to_local`).
 *
 * `DEFAULT` gives the first component of a principal in the default realm.
 * `RULE:[n:format](pattern)s/from/to/g` applies to principals of n components. In the format, `$0`
 * is the realm, and `$1` and `$2` are the components. The pattern and the substitution are
 * optional. The first rule that applies decides.
 */
import { javaPattern } from './java-pattern.js';
import type { Principal } from './principal.js';

/** A rule. It returns undefined if it does not apply to a realm and its components. */
type Rule = (parts: readonly string[], defaultRealm: string | undefined) => string | undefined;

export type AuthToLocal = readonly Rule[];

const RULE = /^(?:DEFAULT|RULE:\[(\d+):([^\]]*)\](?:\(([^)]*)\))?(?:s\/([^/]*)\/([^/]*)\/(g)?)?)/;

/** Parses rules. Returns a text that names the fault if one is invalid. */
export function parseAuthToLocal(text: string): AuthToLocal | string {
  const rules: Rule[] = [];
  for (let rest = text.trim(); rest !== '';) {
    const found = RULE.exec(rest);
    if (found === null) return `${JSON.stringify(rest)} is neither DEFAULT nor RULE:[n:format](pattern)s/from/to/`;
    try {
      rules.push(found[0] === 'DEFAULT' ? defaultRule : ruleOf(found));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      return `${found[0]} is invalid: ${error.message}`;
    }
    rest = rest.slice(found[0].length).trimStart();
  }
  return rules;
}

/** Returns the short name. Returns undefined if no rule applies, or the result has `/` or `@`. */
export function shortName(rules: AuthToLocal, { primary, host, realm }: Principal, defaultRealm: string | undefined): string | undefined {
  if (realm === undefined) return primary;
  const parts = host === undefined ? [realm, primary] : [realm, primary, host];
  for (const rule of rules) {
    const name = rule(parts, defaultRealm);
    if (name !== undefined) return /[/@]/.test(name) ? undefined : name;
  }
  return undefined;
}

export function needsDefaultRealm(rules: AuthToLocal): boolean {
  return rules.includes(defaultRule);
}

function defaultRule([realm, primary]: readonly string[], defaultRealm: string | undefined): string | undefined {
  return realm === defaultRealm ? primary : undefined;
}

/** @throws SyntaxError if a part of the rule is invalid. */
function ruleOf([, count, format = '', pattern, from, to = '', global = '']: RegExpExecArray): Rule {
  const components = Number(count);
  for (const [reference, index] of format.matchAll(/\$(\d*)/g))
    if (index === '' || Number(index) > components) throw new SyntaxError(`the format may use $0 to $${components}, not ${reference}`);
  const filter = pattern === undefined ? undefined : new RegExp(`^(?:${javaPattern(pattern, '').source})$`, 'u');
  const substitute = from === undefined ? undefined : substitution(javaPattern(from, global), to);
  return (parts) => {
    if (parts.length !== components + 1) return undefined;
    const name = format.replace(/\$(\d+)/g, (_, index: string) => parts[Number(index)] as string);
    if (filter?.test(name) === false) return undefined;
    return substitute === undefined ? name : substitute(name);
  };
}

/** Returns Java's `replaceFirst` or `replaceAll`: `$1` is a group, and a backslash escapes. */
function substitution(from: RegExp, to: string): (name: string) => string {
  const groups = (new RegExp(`${from.source}|`, 'u').exec('') as RegExpExecArray).length - 1;
  const special = /\\(.)|\$(\d)|[\\$]/gs;
  for (const [text, escaped, group] of to.matchAll(special))
    if (escaped === undefined && !(Number(group) <= groups)) throw new SyntaxError(`the replacement may use $0 to $${groups}, not ${text}`);
  return (name) =>
    name.replace(from, (...found: (string | undefined)[]) =>
      to.replace(special, (_, escaped: string | undefined, group: string) => escaped ?? found[Number(group)] ?? ''),
    );
}
