/** The scrolling diagram. Only the rows in view are drawn, so the length of a run costs little. */
import { html, svg } from './dom.js';
import { Drawing, ROW_HEIGHT, type Scene, TIME_WIDTH, y } from './drawing.js';
import type { RunState } from './run-state.js';

/** The least width of a lane, unless the servers and one client would then not fit. */
const LANE_WIDTH = 116;
const ZOOM_MIN = 0.25;
const ZOOM_MAX = 2;

export class Diagram {
  readonly #heads = html('div', { class: 'heads' });
  readonly #canvas = svg('svg');
  readonly element = html('div', { class: 'diagram' }, this.#heads, this.#canvas);
  #scene: Scene | undefined;
  #zoom = 1;

  constructor(onPick: (row: number) => void) {
    this.element.addEventListener('scroll', () => this.#draw());
    new ResizeObserver(() => this.#revealCursor()).observe(this.element);
    this.#canvas.addEventListener('click', ({ clientY }) => {
      onPick(Math.round((clientY - this.#canvas.getBoundingClientRect().top) / this.#zoom / ROW_HEIGHT) - 1);
    });
  }

  /** Draws a scene. Scrolls to the cursor if it has moved. */
  show(scene: Scene, { servers }: RunState): void {
    const hasMoved = scene.cursorRow !== this.#scene?.cursorRow;
    this.#scene = scene;
    const heads = scene.layout.lanes.map(({ name, kind }) => {
      const role = servers.get(name)?.role ?? kind;
      return html('div', {}, html('span', { class: `head ${role}` }, html('b', {}, name), html('span', {}, ` ${role}`)));
    });
    this.#heads.replaceChildren(...heads);
    if (hasMoved) this.#revealCursor();
    else this.#draw();
  }

  zoomBy(factor: number): void {
    this.#zoom = Math.min(ZOOM_MAX, Math.max(ZOOM_MIN, this.#zoom * factor));
    this.#revealCursor();
  }

  #revealCursor(): void {
    this.#draw();
    const row = this.#scene?.cursorRow ?? 0;
    const { scrollTop, clientHeight } = this.element;
    const lowest = y(row + 1) * this.#zoom + this.#heads.offsetHeight - clientHeight;
    this.element.scrollTop = Math.min(Math.max(scrollTop, lowest), y(row - 1) * this.#zoom);
  }

  #draw(): void {
    if (this.#scene === undefined) return;
    const { lanes, rows } = this.#scene.layout;
    const zoom = this.#zoom;
    const servers = lanes.filter(({ kind }) => kind === 'server').length;
    const laneWidth = Math.min(LANE_WIDTH, Math.floor((this.element.clientWidth - TIME_WIDTH) / (servers + 1)));
    const width = Math.max(this.element.clientWidth / zoom, TIME_WIDTH + lanes.length * laneWidth);
    this.#heads.style.cssText = `width: ${width * zoom}px; padding-left: ${TIME_WIDTH * zoom}px`;
    this.#canvas.style.cssText = `width: ${width * zoom}px; height: ${y(rows.length) * zoom}px`;
    const firstRow = Math.max(0, Math.floor(this.element.scrollTop / zoom / ROW_HEIGHT) - 1);
    const lastRow = firstRow + Math.ceil(this.element.clientHeight / zoom / ROW_HEIGHT);
    const shapes = new Drawing(this.#scene, { width, firstRow, lastRow }).shapes();
    this.#canvas.replaceChildren(svg('g', { transform: `scale(${zoom})` }, ...shapes));
  }
}
