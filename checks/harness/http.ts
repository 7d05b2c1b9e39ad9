import { once } from 'node:events';
import { type IncomingHttpHeaders, type IncomingMessage, request as plainRequest } from 'node:http';
import { type RequestOptions, request as secureRequest } from 'node:https';
import { text } from 'node:stream/consumers';

export interface Fetched {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** Makes one request. Unlike `fetch`, it sends any header, such as `Host`. */
export async function fetched(
  url: string,
  { body, ...options }: RequestOptions & { readonly body?: string | Uint8Array } = {},
): Promise<Fetched> {
  const send = url.startsWith('https') ? secureRequest : plainRequest;
  const [response] = (await once(send(url, { agent: false, ...options }).end(body), 'response')) as [IncomingMessage];
  return { status: response.statusCode ?? 0, headers: response.headers, text: await text(response) };
}

/** Returns the options of `fetched` that post JSON. */
export function posting(body: unknown, headers: Readonly<Record<string, string>> = {}): Parameters<typeof fetched>[1] {
  return { method: 'POST', headers: { 'content-type': 'application/json', ...headers }, body: JSON.stringify(body) };
}
