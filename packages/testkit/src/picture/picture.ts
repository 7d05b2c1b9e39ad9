/** A run as a web page. */
import type { Recorded } from './run-record.js';
import { story } from './story.js';

/** Returns a self-contained HTML page that shows a run. */
export function picture(run: Recorded): string {
  const text = story(run, { messages: true }).replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  return `<!doctype html><meta charset="utf-8"><pre>${text}</pre>`;
}
