/** The default theme of VitePress, with diagrams, and a sidebar that shows the current page. */
import { onContentUpdated, type Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { MermaidDiagram } from './mermaid-diagram.ts';
import './site.css';

export const theme: Theme = {
  extends: DefaultTheme,
  setup() {
    onContentUpdated(() => requestAnimationFrame(revealCurrentPage));
  },
  enhanceApp({ app }) {
    app.component('MermaidDiagram', MermaidDiagram);
  },
};

function revealCurrentPage(): void {
  const sidebar = document.querySelector('.VPSidebar');
  const link = sidebar?.querySelector('.is-active > .item')?.getBoundingClientRect();
  if (link !== undefined && (link.top < 0 || link.bottom > innerHeight)) sidebar?.scrollBy(0, link.top - innerHeight / 3);
}
