// Stands for the providers of mails, payments and invoices. They note each call in providers.log.
import { appendFileSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const LOG = 'providers.log';

/**
 * Refuses the first mail to each recipient, as a server with greylisting does.
 *
 * @param {{ to: string, subject: string }} mail
 * @param {AbortSignal} signal
 */
export async function sendMail({ to, subject }, signal) {
  await sleep(10, undefined, { signal });
  const isKnown = hasNoted('to', to);
  note(isKnown ? 'sent' : 'refused', { to, subject });
  if (!isKnown) throw new Error('451 Greylisted, try again later');
}

/**
 * Takes a tenth of a second. A real provider would take `order` as its idempotency key.
 *
 * @param {string} order
 * @param {AbortSignal} signal
 */
export async function charge(order, signal) {
  note('charging', { order });
  await sleep(100, undefined, { signal });
  note('charged', { order });
}

/**
 * Answers the first request for each invoice with "429 Too Many Requests".
 *
 * @param {string} invoice
 * @param {AbortSignal} signal
 * @returns {Promise<{ status: 200, url: string, retryAfterMs?: never }
 *   | { status: 429, url?: never, retryAfterMs: number }>}
 */
export async function renderInvoice(invoice, signal) {
  await sleep(10, undefined, { signal });
  const isKnown = hasNoted('invoice', invoice);
  note(isKnown ? 'rendered' : 'busy', { invoice });
  return isKnown ? { status: 200, url: `https://invoices.example/${invoice}.pdf` } : { status: 429, retryAfterMs: 1_000 };
}

/**
 * @param {string} field
 * @param {string} value
 */
function hasNoted(field, value) {
  return readFileSync(LOG, { encoding: 'utf8', flag: 'a+' }).includes(`"${field}":${JSON.stringify(value)}`);
}

/**
 * @param {string} event
 * @param {object} details
 */
function note(event, details) {
  appendFileSync(LOG, `${JSON.stringify({ at: new Date(), event, ...details })}\n`);
}
