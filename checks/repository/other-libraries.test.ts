/** The loggers and registries that services have, wherever Quorate takes one. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { format } from 'node:util';
import { ConsoleLogger, Logger as NestLogger } from '@nestjs/common';
import { Registry as NewRegistry } from '@prometheus-io/client';
import type { ClientLogger } from '@quorate/client';
import { defineMachine, MachineReplica, openMachine } from '@quorate/machine';
import { connect, joinEnsemble, listen, listenWebSocket, openEnsemble, peerTransport, startMachine, startServer } from '@quorate/node';
import { logTo } from '@quorate/ports/internal';
import { fromBunyan, fromNest, fromWinston, openCoordinator } from '@quorate/service';
import { virtualEnsemble } from '@quorate/testkit';
import bunyan from 'bunyan';
import { createConsola } from 'consola/basic';
import egg from 'egg-logger';
import Fastify from 'fastify';
import log4js from 'log4js';
import loglevel from 'loglevel';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { Ensemble } from 'quorate';
import { describe, expect, test, vi } from 'vitest';
import winston from 'winston';
import { expectWarnings, recordWarnings } from '../harness/warnings.ts';

const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

const winstonWith = (format: winston.Logform.Format) => (stream: Writable) =>
  winston.createLogger({ format, transports: [new winston.transports.Stream({ stream })] });

const nestOn = (stream: Writable): NestLogger => {
  NestLogger.overrideLogger(Object.assign(new ConsoleLogger(), { printMessages: (lines: unknown[]) => stream.write(lines.join()) }));
  return new NestLogger('Quorate');
};

/** Wraps the levels in functions that throw unless their first argument is a text. */
function masking(logger: ClientLogger): ClientLogger {
  for (const level of ['info', 'warn', 'error'] as const) {
    const original = logger[level];
    logger[level] = (...args: unknown[]) => Reflect.apply(original, logger, [(args[0] as string).replace('secret', '*')]);
  }
  return logger;
}

const LOGGERS: Record<string, (stream: Writable) => ClientLogger> = {
  pino: (stream) => pino(stream),
  Fastify: (stream) => Fastify({ logger: { stream } }).log,
  winston: (stream) => fromWinston(winstonWith(winston.format.json())(stream)),
  "winston's child": (stream) => fromWinston(winstonWith(winston.format.simple())(stream).child({ part: 'jobs' })),
  "winston's module"(stream) {
    winston.configure({ transports: [new winston.transports.Stream({ stream })] });
    return fromWinston(winston);
  },
  'winston with splat': (stream) =>
    fromWinston(winstonWith(winston.format.combine(winston.format.splat(), winston.format.simple()))(stream)),
  'winston behind a plain object'(stream) {
    const logger = winstonWith(winston.format.json())(stream);
    const write = (fields: object, message: string) => logger.info(format(message, fields));
    return { info: write, warn: write, error: write };
  },
  'a mock that has every method': (stream) =>
    new Proxy(
      {},
      {
        get:
          () =>
          (...args: unknown[]) =>
            void stream.write(format(...args)),
      },
    ) as never,
  Egg(stream) {
    const transport = Object.assign(new egg.Transport({ level: 'INFO' }), {
      log: (_: string, args: unknown[]) => stream.write(format(...args)),
    });
    return new egg.Logger({}).set('own', transport);
  },
  'a library with transports, whose log is no level'(stream) {
    const write = (fields: object, message: string) => stream.write(format(fields, message));
    return { transports: [stream], log() {}, info: write, warn: write, error: write };
  },
  bunyan: (stream) => fromBunyan(bunyan.createLogger({ name: 'shop', stream })),
  'bunyan with serializers': (stream) => bunyan.createLogger({ name: 'shop', stream, serializers: bunyan.stdSerializers }),
  console: (stream) => new Console(stream),
  consola: (stream) => createConsola({ level: 3, stdout: stream as never, stderr: stream as never }),
  log4js(stream) {
    const type: log4js.AppenderModule = { configure: (_, layouts) => (event) => stream.write(layouts?.basicLayout(event)) };
    return log4js
      .configure({ appenders: { own: { type } }, categories: { default: { appenders: ['own'], level: 'info' } }, disableClustering: true })
      .getLogger();
  },
  loglevel(stream) {
    const logger = loglevel.getLogger(Symbol());
    logger.methodFactory =
      () =>
      (...args) =>
        stream.write(format(...args));
    logger.setLevel('info');
    return logger;
  },
  Nest: (stream) => fromNest(nestOn(stream)),
};

type Use = (logger: ClientLogger) => unknown;

async function outputOf(create: (stream: Writable) => ClientLogger, use: Use): Promise<string> {
  let text = '';
  const write = (chunk: Buffer, _: unknown, done: () => void): void => {
    text += chunk;
    done();
  };
  await use(create(new Writable({ write })));
  expect(text).not.toContain('[object Object]');
  return text;
}

describe.each(['winston', 'bunyan', 'Nest'])('the adapter of %s', (name) => {
  const lineOf = (err: unknown): Promise<string> =>
    outputOf(LOGGERS[name] as never, (logger) => logger.error({ err, job: 'report' }, 'it has failed'));

  test("passes on the fields, and an error's stack, code and cause", async () => {
    const cause = Object.assign(new Error('no route'), { code: 'EHOSTUNREACH' });
    const text = await lineOf(new Error('no connection', { cause }));
    expect(text).toMatch(/no connection.*other-libraries\.test\.ts.*no route.*EHOSTUNREACH/s);
    expect(text).toMatch(/job\W+report/);
  });

  test('passes on the errors of an AggregateError, also if they contain each other', async () => {
    const err = new AggregateError([new Error('IPv6 has refused'), 'IPv4 has refused']);
    err.errors.push(err, err.errors);
    expect(await lineOf(err)).toMatch(/IPv6 has refused.*IPv4 has refused/s);
  });

  test('passes on a message that was changed after the stack was made', async () => {
    const err = new Error('early');
    expect(await lineOf(Object.assign(err, { stack: err.stack, message: 'late' }))).toContain('late');
  });

  test('passes on a line whose reason is cyclic', async () => {
    const err: Record<string, unknown> = {};
    err.self = err;
    expect(await lineOf(err)).toContain('it has failed');
  });

  test.each(['postgres://ann:hunter2@db', { message: 'hunter2' }])('leaves out the cause %j, which is no error', async (cause) => {
    expect(await lineOf(new Error('no payment', { cause }))).toMatch(/^(?!.*hunter2).*no payment/s);
  });

  test('passes on the reason of a part that is no error, without the rest', async () => {
    const response = { message: 'declined', request: { headers: { authorization: 'Bearer hunter2' } } };
    expect(await lineOf(new AggregateError([response]))).toMatch(/^(?!.*hunter2).*declined/s);
  });

  test('lets no error begin a line of the log', async () => {
    expect(await lineOf(new Error('a\nforged\rforged'))).not.toMatch(/^forged/m);
  });
});

test('a wrapper of winston that masks each string sees all of a line, also in a child', async () => {
  const secret = 'hun"ter\\2';
  const text = await outputOf(winstonWith(winston.format.json()), (given) => {
    const logger = given as winston.Logger;
    const write = logger.warn.bind(logger) as (...args: unknown[]) => unknown;
    const warn = (...args: unknown[]) => write(...args.map((arg) => (typeof arg === 'string' ? arg.replaceAll(secret, '*') : arg)));
    Object.assign(logger, { warn });
    const err = new Error(`password ${secret}`, { cause: new Error(`cause ${secret}`) });
    for (const each of [logger, logger.child({})]) fromWinston(each).warn({ err, reason: secret }, 'no login');
  });
  expect(text.trim().split('\n')).toEqual(Array(2).fill(expect.stringMatching(/no login \(reason=\*\).*password \*.*cause \*/)));
  expect(text).not.toMatch(/hun\W+ter/);
});

test.each([
  [{ message: 'declined', headers: { authorization: 'Bearer hunter2' } }, '{message=declined}'],
  [{ message: 'hunter2', toJSON: () => ({ code: 7 }) }, '{code=7}'],
  [{ error: Object.assign(new Error('hunter2'), { toJSON: () => 'hidden' }) }, '{error=hidden}'],
  [new Response('', { status: 503, statusText: 'Busy' }), '{status=503, statusText=Busy}'],
  [['why', { errors: [{ reason: 'late' }] }], '[why, {errors=[{reason=late}]}]'],
  [{ message: 'a "quoted" word', code: 1n }, '{message=a "quoted" word, code=1}'],
])('the text of a thrown object has only its reason (%#)', async (err, shown) => {
  const text = await outputOf(LOGGERS['Nest'] as never, (logger) => logger.error({ err, voters: [1, 2] }, 'it has failed'));
  expect(text).toBe(`it has failed (voters=[1,2]): ${shown}`);
});

test.each(['hun\tter', 'hun\r\nter', 'hun\nter'])('a mask finds each line of the secret %j', (secret) => {
  const mask = (text: string) => secret.split(/\r?\n/).reduce((masked, line) => masked.replaceAll(line, '*'), text);
  const masked = fromWinston({ info: mask, warn: mask, error: mask }).warn({ err: `is ${secret}`, reason: secret }, 'no login');
  expect(masked).toMatch(/^no login \(reason=[*\s]+\): is [*\s]+$/);
});

test.each([
  ['32 strings', Array(32).fill('a'), `[${'a, '.repeat(31)}a]`],
  ['33 strings', Array(33).fill('a'), `[${'a, '.repeat(32)}…]`],
  ['31 objects', Array.from({ length: 31 }, () => ({})), `[${'{}, '.repeat(30)}{}]`],
  ['32 objects', Array.from({ length: 32 }, () => ({})), `[${'{}, '.repeat(31)}…]`],
])('the text of a list of %s is whole, or marks its cut', async (_, err, shown) => {
  expect(await outputOf(LOGGERS['Nest'] as never, (logger) => logger.error({ err }, 'failed'))).toBe(`failed: ${shown}`);
});

test('an adapter refuses a logger that lacks a level', () => {
  const logger = winston.createLogger({ levels: winston.config.syslog.levels });
  expect(() => fromWinston(logger)).toThrow('warn of the logger for fromWinston must be a function (if yours has other levels, pass');
});

describe.each<[string, () => unknown, string]>([
  ['winston', () => winston.createLogger({ silent: true }), 'fromWinston'],
  ["winston's child", () => winston.createLogger({ silent: true }).child({}), 'fromWinston'],
  ["winston's module", () => winston, 'fromWinston'],
  ['bunyan', () => bunyan.createLogger({ name: 'shop', streams: [] }), 'fromBunyan'],
  ["bunyan's child", () => bunyan.createLogger({ name: 'shop', streams: [], serializers: { req: String } }).child({}), 'fromBunyan'],
  ['Nest', () => new NestLogger('Quorate'), 'fromNest'],
  ["Nest's class", () => NestLogger, 'fromNest'],
])('%s without its adapter', (_, create, adapter) => {
  test('is refused by every entry, with the line to write', async () => {
    const logger = create() as ClientLogger;
    await using ensemble = await Ensemble.start({ servers: 1 });
    await using client = await ensemble.connect();
    const join = { name: 'shop', dataDir: 'unused', listen: '127.0.0.1:1', members: ['127.0.0.1:1'], founders: 1 };
    const entries = {
      openCoordinator: () => openCoordinator('memory', { logger }),
      openEnsemble: () => openEnsemble('memory', { logger }),
      join: () => openCoordinator({ join: { ...join, logger } }),
      joinEnsemble: () => joinEnsemble({ ...join, logger }),
      "joinEnsemble's client": () => joinEnsemble({ ...join, client: { logger } }),
      connect: () => connect('127.0.0.1:1', { logger }),
      "an ensemble's connect": () => ensemble.connect({ logger }),
      startServer: () => startServer({ memory: true, client: false, logger }),
      "startServer's port": () => startServer({ memory: true, client: { port: 0, logger } }),
      listen: () => listen(ensemble, { port: 0, logger }),
      listenWebSocket: () => listenWebSocket(ensemble, { port: 0, logger }),
      peerTransport: () => peerTransport({ logger } as never),
      openMachine: () => openMachine(client, '/counter', counter, { logger }),
      startMachine: () => startMachine(counter, { sid: 1, peers: { 1: '127.0.0.1:1' }, dataDir: 'unused', logger }),
      MachineReplica: () => new MachineReplica(counter, undefined as never, { logger }),
    };
    const refusal = { name: 'TypeError', message: expect.stringContaining(`Write logger: ${adapter}(yourLogger)`) };
    for (const [name, open] of Object.entries(entries)) await expect((async () => open())(), name).rejects.toMatchObject(refusal);
  });
});

test.each(['winston', 'pino', 'bunyan', 'Nest'] as const)(
  'a line that %s rejects is dropped, and is not shown to the process',
  async (name) => {
    const warnings = recordWarnings();
    const warn = vi.fn((...args: unknown[]) => Promise.reject(new Error(`cannot mask ${args.join()}`)));
    const own = { log() {}, info() {}, warn, error() {} };
    const logger = name === 'pino' ? own : { winston: fromWinston, bunyan: fromBunyan, Nest: fromNest }[name](own);
    logTo(logger, 'warn', { err: new Error('password hunter2') }, 'no login');
    await new Promise(setImmediate);
    expect(warnings).toEqual([expect.stringMatching(/^Quorate has dropped a line(?!.*(hunter2|login))/)]);
    expect(warn).toHaveBeenCalledOnce();
  },
);

test('a coordinator prints no line that its logger has refused', async () => {
  const warnings = recordWarnings();
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const coordinator = await openCoordinator(ensemble, { logger: masking(pino()) });
  coordinator.job('report', { everyMs: 1_000 }, () => Promise.reject(new Error('the secret is wrong')));
  await ensemble.advance(1_500);
  await ensemble.settle(coordinator.close());
  expect(warnings).toContainEqual(expect.stringContaining('because your logger.error has thrown'));
  expect(warnings.join()).not.toContain('secret');
});

test('a server survives a logger that rejects', async () => {
  expectWarnings('Quorate has dropped a line');
  const reject = (): unknown => Promise.reject(new Error('no log service'));
  await (await startServer({ memory: true, client: { port: 0 }, logger: { info: reject, warn: reject, error: reject } })).close();
});

test('a server and a client survive a logger that throws', async () => {
  expectWarnings('Quorate has dropped a line, because your logger.info has thrown');
  const logger = masking(pino());
  await using server = await startServer({ memory: true, client: { port: 0 }, logger });
  await server.ready();
  await using client = await connect(server.clientAddress as string, { logger });
  expect(await client.exists('/')).toBeTruthy();
  expect(client.logger).toBe(logger);
});

describe.each(Object.entries(LOGGERS))('the logger of %s', (_, create) => {
  const logOf = (use: Use): Promise<string> => outputOf(create, use);

  test('gets the error of a job', async () => {
    const text = await logOf(async (logger) => {
      await using ensemble = await virtualEnsemble({ servers: 1 });
      const coordinator = await openCoordinator(ensemble, { logger });
      coordinator.job('report', { everyMs: 1_000 }, () => Promise.reject(new Error('the disk is 100%full')));
      await ensemble.advance(1_500);
      await ensemble.settle(coordinator.close());
    });
    expect(text).toMatch(/job \W*report/);
    expect(text).toContain('the disk is 100%full');
  });

  test('gets the lines of a server', async () => {
    const client = { port: 0 };
    const text = await logOf(async (logger) => (await startServer({ memory: true, client, logger })).close());
    expect(text).toContain('listening');
  });

  test('gets the lines of a client and of a machine', async () => {
    const text = await logOf(async (logger) => {
      await using ensemble = await Ensemble.start({ servers: 1 });
      await using client = await ensemble.connect({ logger });
      await using replica = await openMachine(client, '/counter', counter, { logger });
      replica.onStatus(() => {
        throw new Error('a bad listener');
      });
      await replica.submit('add');
    });
    expect(text).toContain('the ZooKeeper client is CONNECTED');
    expect(text).toContain('threw: a bad listener');
  });
});

test('another object is refused with the line that adapts it', async () => {
  await expect(openCoordinator('memory', { logger: { log() {} } as never })).rejects.toThrow('{ info: (fields, message) =>');
});

describe.each([
  ['prom-client', Registry],
  ['@prometheus-io/client', NewRegistry],
])('a registry of %s', (_, Kind) => {
  test.each([Kind.PROMETHEUS_CONTENT_TYPE, Kind.OPENMETRICS_CONTENT_TYPE])('shows each kind of metric as %s', async (type) => {
    const registry = new Kind();
    registry.setContentType(type as never);
    await using coordinator = await openCoordinator('memory', { registry });
    await coordinator.locks.request('a', () => {});
    await (await coordinator.queue('mails')).add('ann');
    await (await coordinator.machine(counter)).submit('add');
    const text = await registry.metrics();
    expect(text).toContain('\nquorate_coordinator_ready 1\n');
    expect(text).toContain('\nquorate_lock_hold_seconds_count{outcome="ok"} 1\n');
    expect(text).toContain('\nquorate_queue_failures_total{name="mails"');
    expect(text).toMatch(/^quorate_machine_\w+\{.*"counter"/m);
  });
});
