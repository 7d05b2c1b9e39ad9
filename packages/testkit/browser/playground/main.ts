/**
 * The script of the playground. The page is a single file, and makes no request once it has loaded.
 */
import { button, html } from '../viewer/dom.js';
import { Playground, startOver } from './playground.js';
import { parseFragment } from './script.js';

addEventListener('hashchange', () => location.reload());
try {
  const { servers, actions } = parseFragment(location.hash);
  await new Playground(servers).run(actions);
} catch (error) {
  const title = html(
    'h1',
    {},
    'The schedule in this address cannot be played',
    button('Start over', () => startOver(3)),
  );
  document.body.prepend(html('header', { class: 'failed', role: 'alert' }, title, html('pre', {}, String(error))));
}
