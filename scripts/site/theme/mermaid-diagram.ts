/**
 * Draws a Mermaid diagram in the colours of the page. The site carries Mermaid's ready-made
 * script, which saves bundling it at each build. Only a page with a diagram loads it.
 */
import scriptUrl from '@mermaid-js/tiny/dist/mermaid.tiny.js?url';
import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

declare const mermaid: {
  initialize(settings: object): void;
  render(id: string, source: string): Promise<{ svg: string }>;
};

let loading: Promise<unknown> | undefined;
let drawings = 0;

export const MermaidDiagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref<string>();
    const draw = async (): Promise<void> => {
      loading ??= loadMermaid();
      await Promise.all([loading, document.fonts.ready]);
      const theme = isDark.value ? 'dark' : 'default';
      mermaid.initialize({ startOnLoad: false, suppressErrorRendering: true, theme, fontFamily: 'Inter, sans-serif' });
      svg.value = (await mermaid.render(`diagram-${drawings++}`, props.source)).svg;
    };
    onMounted(draw);
    watch(isDark, draw);
    return () =>
      svg.value === undefined ? h('pre', { class: 'diagram' }, props.source) : h('figure', { class: 'diagram', innerHTML: svg.value });
  },
});

function loadMermaid(): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = scriptUrl;
    script.onload = resolve;
    script.onerror = () => reject(new Error(`Cannot load ${scriptUrl}, which draws the diagrams. Reload the page.`));
    document.head.append(script);
  });
}
