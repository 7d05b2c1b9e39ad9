/** The rates and latencies of the last hour. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import type { History } from '../../src/answers/health.js';
import { get, usePoll } from './api.js';

const SAMPLE_MS = 10_000;
const HOUR_MS = 3_600_000;
/** The least time that a plot spans. */
const SPAN_MS_MIN = 120_000;
const HEIGHT = 150;
const COLOURS = ['--blue', '--green', '--amber', '--violet', '--red', '--muted'];

type Servers = readonly (History['servers'][number] & { readonly name?: string })[];
type Measure = 'requestsPerSecond' | 'writesPerSecond' | 'latencyMs';

export function Plots({ nowMs, nameOf }: { readonly nowMs: number; readonly nameOf: (sid: number) => string }): JSX.Element {
  // While no server answers, the plots keep what they had.
  const read = async (last: Servers | undefined): Promise<Servers> => {
    const { servers } = await get<History>('history');
    const gone = last?.filter(({ sid }) => !servers.some((server) => server.sid === sid)) ?? [];
    return [...servers, ...gone].sort((a, b) => a.sid - b.sid);
  };
  const servers = usePoll('history', SAMPLE_MS / 2, read).data?.filter(({ samples }) => samples.length > 0) ?? [];
  if (servers.length === 0) return <p class="muted">A point is added every ten seconds.</p>;
  const latency = [...new Set(servers.map((server) => server.latency))].join(' or ');
  const shared = { servers: servers.map((server) => ({ ...server, name: nameOf(server.sid) })), endMs: nowMs - (nowMs % SAMPLE_MS) };
  return (
    <div class="plots">
      <Plot title="Requests per second" measure="requestsPerSecond" {...shared} />
      <Plot title="Writes per second" measure="writesPerSecond" {...shared} />
      <Plot title={`Latency in ms: ${latency}`} measure="latencyMs" {...shared} />
    </div>
  );
}

interface PlotProps {
  readonly title: string;
  readonly measure: Measure;
  readonly servers: Servers;
  readonly endMs: number;
}

function Plot({ title, measure, servers, endMs }: PlotProps): JSX.Element {
  const holder = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  useLayoutEffect(() => {
    const element = holder.current as HTMLDivElement;
    const made = new uPlot(optionsOf(element, servers), dataOf(servers, measure, endMs), element);
    const resizes = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height: HEIGHT }));
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    scheme.onchange = () => made.redraw();
    resizes.observe(element);
    plot.current = made;
    return () => {
      scheme.onchange = null;
      resizes.disconnect();
      made.destroy();
    };
  }, [servers.map(({ name }) => name).join()]);
  useLayoutEffect(() => plot.current?.setData(dataOf(servers, measure, endMs)), [endMs, ...servers.map(({ samples }) => samples)]);
  return (
    <figure aria-label={title}>
      <figcaption>{title}</figcaption>
      <div ref={holder} />
    </figure>
  );
}

/** Returns a value for every interval. A missing one becomes a gap in the line. */
function dataOf(servers: Servers, measure: Measure, endMs: number): uPlot.AlignedData {
  const firstMs = Math.min(endMs - SPAN_MS_MIN, ...servers.map(({ samples }) => samples[0]?.atMs ?? endMs));
  const count = Math.floor(Math.min(endMs - firstMs, HOUR_MS) / SAMPLE_MS) + 1;
  const times = Array.from({ length: count }, (_, index) => endMs - (count - 1 - index) * SAMPLE_MS);
  const lines = servers.map(({ samples }) => {
    const values = new Map(samples.map((sample) => [sample.atMs, sample[measure]]));
    return times.map((atMs) => values.get(atMs) ?? null);
  });
  return [times.map((atMs) => atMs / 1_000), ...lines];
}

function optionsOf(element: HTMLElement, servers: Servers): uPlot.Options {
  // A canvas knows no variables of CSS, so the browser resolves each for the current scheme.
  const colour = (name: string | undefined) => (): string => {
    element.style.outlineColor = `var(${name})`;
    return getComputedStyle(element).outlineColor;
  };
  const axis = { stroke: colour('--muted'), grid: { stroke: colour('--line'), width: 1 }, ticks: { show: false }, font: '11px system-ui' };
  const clock = (seconds: number, timeStyle: 'short' | 'medium'): string => new Date(1_000 * seconds).toLocaleTimeString([], { timeStyle });
  const compact = new Intl.NumberFormat(undefined, { notation: 'compact', maximumSignificantDigits: 3 });
  return {
    width: element.clientWidth,
    height: HEIGHT,
    cursor: { drag: { x: false }, y: false },
    scales: { y: { range: (_, _min, max) => [0, (max || 1) * 1.1] } },
    axes: [
      { ...axis, size: 24, space: 70, incrs: [60, 120, 300, 600, 900, 1_800], values: (_, ticks) => ticks.map((at) => clock(at, 'short')) },
      { ...axis, size: 44, values: (_, ticks) => ticks.map((value) => compact.format(value)) },
    ],
    series: [
      { label: 'at', value: (_, at) => (at === null ? '–' : clock(at, 'medium')) },
      ...servers.map(({ name = '' }, index): uPlot.Series => {
        const value = (_: uPlot, number: number | null): string => (number === null ? '–' : compact.format(number));
        return { label: name, stroke: colour(COLOURS[index % COLOURS.length]), width: 1.5, points: { size: 3 }, value };
      }),
    ],
  };
}
