/** Stands before a registry, and demands a one-time password for each publication. */
import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';

/** The passwords that are accepted. With the second, the client never learns of its success. */
export const PASSWORDS = { good: '111111', unanswered: '222222' } as const;

export async function demandSecondFactor(ports: { readonly own: number; readonly registry: number }): Promise<Server> {
  const server = createServer((incoming, response) => {
    const { method, url: path, headers } = incoming;
    const password = headers['npm-otp'];
    if (method === 'PUT' && !Object.values(PASSWORDS).some((each) => each === password)) {
      incoming.resume().on('end', () => response.writeHead(401, { 'www-authenticate': 'OTP' }).end('{}'));
      return;
    }
    const forwarded = request({ host: '127.0.0.1', port: ports.registry, method, path, headers, agent: false }, (answer) => {
      if (password === PASSWORDS.unanswered) answer.resume().on('end', () => response.writeHead(400).end('{}'));
      else answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    incoming.pipe(forwarded).on('error', () => response.destroy());
  });
  await once(server.listen(ports.own, '127.0.0.1'), 'listening');
  return server.unref();
}
