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
      // The indexed text still has its HTML entities. A code such as NO_NODE is one word.
      tokenize: (text) => text.replace(/&#?\w+;/g, ' ').match(/[A-Z]+(?:_[A-Z]+)+|[\p{L}\p{N}]+/gu) ?? [],
      // A plural counts as its singular.
      processTerm: (term) =>
        term
          .toLowerCase()
          .replace(/ies$/, 'y')
          .replace(/(?<=..[^isu])s$/, ''),
    },
    searchOptions: {
      combineWith: 'AND',
      // One wrong letter turns a short word into another.
      fuzzy: (term) => (term.length > 6 ? 1 : false),
      weights: { fuzzy: 0.1, prefix: 0.1 },
      boostDocument(id: string, term, section) {
        const { title, titles } = section as { title: string; titles: string[] };
        // A name such as `openCoordinator` asks for the API, and a word such as "lock" for a guide.
        const isName = /[a-z][A-Z]/.test(title) && [term, `${term}s`].includes(title.toLowerCase());
        if (id.includes('/api/')) return isName ? 1 : 0.3;
        const isForMaintainers = /\/(bench|checks|decisions|internals)\/|\/(ARCHITECTURE|CHANGELOG|CONTRIBUTING)\./.test(id);
        if (isForMaintainers) return 0.3;
        // The top of a page whose heading has the word introduces that subject.
        const isIntroduction = titles.length === 0 && title.toLowerCase().includes(term);
        return (isIntroduction ? 2.5 : 1) * (id.includes('/packages/') ? 0.8 : 1);
      },
    },
  },
};
