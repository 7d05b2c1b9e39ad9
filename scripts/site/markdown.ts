/** Makes VitePress read the pages as GitHub does: their anchors, links, braces and diagrams. */
import { posix } from 'node:path';
import { slug } from 'github-slugger';
import type { MarkdownEnv, MarkdownOptions, MarkdownRenderer } from 'vitepress';
import { routeOf } from './paths.ts';
import { isPage } from './repository.ts';
import { sourceRoute } from './source-pages.ts';

/** Returns the options. `onSource` hears of each linked file or folder that is not a page. */
export function markdownOptions(base: string, onSource: (path: string) => void): MarkdownOptions {
  return {
    // Otherwise `<T>` would be an element, and `{ name }` an attribute.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: (heading) => slug(heading) },
    config(renderer) {
      renderer.disable('emoji');
      keepBraces(renderer);
      readFences(renderer);
      resolveLinks(renderer, base, onSource);
    },
  };
}

/** Hides `{{` from Vue, which would evaluate what follows. VitePress does so only in fences. */
function keepBraces({ renderer: { rules } }: MarkdownRenderer): void {
  for (const name of ['text', 'code_inline', 'code_block']) {
    const render = rules[name];
    if (render !== undefined) rules[name] = (...given) => render(...given).replace(/\{(?=\{)/g, '&#123;');
  }
}

/** Turns Mermaid into diagrams, and `mjs` and the like into languages that Shiki knows. */
function readFences({ core, utils }: MarkdownRenderer): void {
  core.ruler.push('fences', ({ tokens }) => {
    for (const token of tokens.filter(({ type }) => type === 'fence')) {
      token.info = token.info.trim().replace(/^[cm]([jt]s)$/, '$1');
      if (token.info !== 'mermaid') continue;
      token.type = 'html_block';
      token.content = `<MermaidDiagram source="${utils.escapeHtml(token.content)}" />\n`;
    }
  });
}

function resolveLinks({ core }: MarkdownRenderer, base: string, onSource: (path: string) => void): void {
  core.ruler.push('links', ({ tokens, env }) => {
    for (const link of tokens.flatMap(({ children }) => children ?? []).filter(({ type }) => type === 'link_open')) {
      const [, path, anchor = ''] = /^(?!\w+:)([^#]+)(#.*)?$/.exec(link.attrGet('href') ?? '') ?? [];
      if (path === undefined) continue;
      const target = posix.join(posix.dirname((env as MarkdownEnv).relativePath), decodeURI(path)).replace(/\/$/, '');
      if (isPage(target)) {
        link.attrSet('href', routeOf(target) + anchor);
        continue;
      }
      // Only generated text has absolute links: to TypeDoc's pages, and to the playground.
      const isSource = !path.startsWith('/');
      if (isSource) onSource(target);
      link.attrSet('href', posix.join(base, isSource ? sourceRoute(target) : path) + anchor);
      // VitePress leaves a link with a target to the browser.
      link.attrSet('target', '_self');
    }
  });
}
