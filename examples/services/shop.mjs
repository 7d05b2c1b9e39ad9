// The business of both services. It knows nothing of Quorate, and keeps its data in files.
import { appendFile, readFile, rename, writeFile } from 'node:fs/promises';

/**
 * Adds the price to a customer's bill. Without a lock, two calls at a time would lose a charge.
 *
 * @param {string} id
 * @param {{ discount: boolean }} flags
 * @param {AbortSignal} signal
 */
export async function charge(id, { discount }, signal) {
  const file = `bill-${Buffer.from(id).toString('hex')}`;
  const before = await readFile(file, 'utf8').catch((error) => (error.code === 'ENOENT' ? '0' : Promise.reject(error)));
  const price = discount ? 8 : 10;
  const total = Number(before) + price;
  await writeFile(`${file}.new`, String(total), { signal });
  await rename(`${file}.new`, file);
  return { price, total };
}

/** @param {Date} scheduledAt */
export function sendReport(scheduledAt) {
  return appendFile('reports.txt', `${scheduledAt.toISOString()}\n`);
}
