/**
 * The settings of the search, which runs in the browser. VitePress sends these functions there as
 * text, so they must not use any name from outside themselves.
 */
import type { DefaultTheme } from 'vitepress';

export const SEARCH: DefaultTheme.LocalSearchOptions = {
  detailedView: true,
  disableQueryPersistence: true,
  // The index needs no colours, which take most of the time of rendering.
  _render: (text, env, markdown) => markdown.renderer.render(markdown.parse(text, env), { ...markdown.options, highlight: null }, env),
  miniSearch: {
    options: {
      extractField(section, field) {
        if (field !== 'text') return section[field];
        // Headings count as text, so that a common word has little weight even in a heading.
        const text = [...section.titles, section.title, section.text].join(' ');
        // "read write lock" finds ReadWriteLock, and "nextjs" finds the name with a dot.
        const names = new Set(text.match(/\b(\w*[a-z][A-Z]\w*|[A-Z]\w+\.js)\b/g));
        return [text, ...Array.from(names, (name) => name.replace('.', '').replace(/(?<=[a-z])(?=[A-Z])/g, ' '))].join(' ');
      },
      // The indexed text still has its HTML entities. A code such as NO_NODE is one word.
      tokenize: (text) => text.replace(/&#?\w+;/g, ' ').match(/[A-Z]+(?:_[A-Z]+)+|[\p{L}\p{N}]+/gu) ?? [],
      processTerm(term) {
        const word = term.toLowerCase();
        // The words that frame a question say nothing about its subject.
        const isFiller = [
          /^(an?|the|this|that|there|it|its|i|me|my|we|our|you|your|s|t|and|or|if|than|vs)$/,
          /^(how|what|why|when|which|who|is|are|was|were|be|do|does|did|has|have|can|could|should|would|will)$/,
          /^(about|as|at|by|for|from|in|into|of|on|to|with|use|using|want|need|happens?)$/,
        ].some((fillers) => fillers.test(word));
        if (isFiller) return null;
        // A code such as LOCKED is no form of "lock".
        if (/^[A-Z_]+ED$/.test(term)) return word;
        const singular = word.replace(/(?<=..)ie[sd]$/, 'y').replace(/(?<=..[^isu])s$/, '');
        // As in Porter's stemmer, a short word keeps its "e", so that "state" is not "stat".
        const [, short] = /^([^aeiou]+[aeiou][^aeiouwxy])(e|ed|ing)$/.exec(singular) ?? [];
        if (short !== undefined) return `${short}e`;
        // Related words have one stem: "running" and "run", "election" and "elected".
        return singular
          .replace(/(?<=[aeiouy].*)(?<=...)(ing|(?<!e)ed|e)$/, '')
          .replace(/(?<=....t)ion$|(?<=...en)(cy?|s|t)$/, '')
          .replace(/(?<=..)([bdgmnprt])\1$/, '$1');
      },
    },
    searchOptions: {
      // MiniSearch multiplies a section's score by the number of words that it matches.
      combineWith: 'OR',
      boost: { text: 1, title: 0.3, titles: 0.1 },
      // The long sections are the guides, so length counts less against a section than by default.
      bm25: { k: 1.2, b: 0.3, d: 0.5 },
      // Only the last word may be unfinished.
      prefix: (_, index, terms) => index === terms.length - 1,
      // One wrong letter turns a short word into another.
      fuzzy: (term) => (term.length > 6 ? 1 : false),
      weights: { fuzzy: 0.1, prefix: 0.1 },
      boostDocument(id: string, term, section) {
        const { title, titles } = section as { title: string; titles: string[] };
        // A name such as `openCoordinator` asks for the API, and a word such as "lock" for a guide.
        const isName = /[a-z][A-Z]/.test(title) && new RegExp(`^${term}(e|ed|ing|ion|t)?s?$`, 'i').test(title);
        if (id.includes('/api/')) return isName ? 2 : 0.3;
        const isForMaintainers = /\/(bench|checks|decisions|internals)\/|\/(ARCHITECTURE|CHANGELOG|CONTRIBUTING)\./.test(id);
        const isInHeading = title.toLowerCase().includes(term);
        if (isForMaintainers) return isInHeading ? 0.8 : 0.3;
        // The top of a page whose heading has the word introduces that subject.
        const isIntroduction = titles.length === 0 && isInHeading;
        return (isIntroduction ? 1.5 : 1) * (id.includes('/packages/') ? 0.8 : 1);
      },
    },
  },
};
