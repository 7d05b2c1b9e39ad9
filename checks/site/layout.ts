/** Looks for clipped parts of the site on common screens. */
import type { Reader } from './reader.ts';

/** The widths of phones, tablets, laptops and monitors, in CSS pixels. */
const WIDTHS = [360, 390, 430, 768, 820, 1024, 1280, 1366, 1440, 1470, 1512, 1536, 1728, 1920, 2560];

/** Pages, each with a frame and the parts that must be within it. */
const PLACES = [
  { route: '/docs/getting-started.html', frame: '.VPSidebar', parts: ':is(.text, .caret)' },
  { route: '/docs/reference/servers.html', frame: '.vp-doc', parts: 'th' },
  { route: '/api/quorate-zab.html', frame: '.VPNavBar', parts: ':is(.title, .VPNavBarMenuLink, .button, .VPNavBarHamburger)' },
  { route: '/playground/#servers=7', frame: '.diagram', parts: '.head' },
];

export async function checkWidths(reader: Reader): Promise<void> {
  const { page } = reader;
  for (const [index, { route, frame, parts }] of PLACES.entries()) {
    if (route.startsWith('/playground/')) await reader.open(route, '.head.leader');
    else await reader.open(route);
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 });
      const clipped = await page.evaluate<string[]>(`(${CLIPPED})('${frame}', '${parts}')`);
      if (clipped.length > 0) reader.note(`at ${width} pixels, ${frame} clips ${clipped.length} parts, such as "${clipped[0]}"`);
      await reader.look(`width-${width}-${index}`);
    }
  }
}

/** A function for the page. It waits two frames, because the diagram redraws after the first. */
const CLIPPED = `async (frameSelector, partsSelector) => {
  await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  const frame = document.querySelector(frameSelector);
  const { left, right } = frame.getBoundingClientRect();
  const parts = [...frame.querySelectorAll(partsSelector)];
  if (parts.length === 0) throw new Error(frameSelector + ' has no ' + partsSelector);
  const isClipped = (box) => box.width > 0 && (box.left < left - 1 || box.right > right + 1);
  return parts.filter((part) => isClipped(part.getBoundingClientRect())).map((part) => part.textContent);
}`;
