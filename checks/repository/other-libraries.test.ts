/** The loggers and registries that services have, wherever Quorate takes one. */
import { Console } from 'node:console';
import { Writable } from 'node:stream';
import { format } from 'node:util';
import { ConsoleLogger, Logger as NestLogger } from '@nestjs/common';
import { Registry as NewRegistry } from '@prometheus-io/client';
import type { ClientLogger } from '@quorate/client';
import { defineMachine, openMachine } from '@quorate/machine';
import { connect, startServer } from '@quorate/node';
import { adaptLogger, logTo } from '@quorate/ports/internal';
import { openCoordinator } from '@quorate/service';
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
  winston: winstonWith(winston.format.json()),
  "winston's child": (stream) => winstonWith(winston.format.simple())(stream).child({ part: 'jobs' }),
  'winston with methods that its user has adapted'(stream) {
    const logger = winstonWith(winston.format.json())(stream);
    const adapted = (fields: object, message: string) => logger.info(message, { count: Object.keys(fields).length });
    return Object.assign(logger.child({}), { info: adapted, warn: adapted, error: adapted });
  },
  'winston with methods that join their arguments'(stream) {
    const logger = winstonWith(winston.format.json())(stream);
    const joining = (...args: unknown[]) => logger.info(args.join(' '));
    return Object.assign(logger.child({}), { info: joining, warn: joining, error: joining });
  },
  'winston with methods that expect a text': (stream) => masking(winstonWith(winston.format.json())(stream)),
  "winston's module"(stream) {
    winston.configure({ transports: [new winston.transports.Stream({ stream })] });
    return winston;
  },
  'winston without fields': winstonWith(winston.format.printf(({ message }) => String(message))),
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
  bunyan: (stream) => bunyan.createLogger({ name: 'shop', stream }),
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
  Nest(stream) {
    NestLogger.overrideLogger(Object.assign(new ConsoleLogger(), { printMessages: (lines: unknown[]) => stream.write(lines.join()) }));
    return new NestLogger('Quorate') as never;
  },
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

test.each(['winston', 'winston without fields', 'bunyan', 'Nest'])('%s gets the errors of an AggregateError', async (name) => {
  const cycle: unknown[] = [];
  const err = new AggregateError([new Error('IPv6 has refused'), 'IPv4 has refused', cycle]);
  cycle.push(cycle);
  err.errors.push(err, err);
  const text = await outputOf(LOGGERS[name] as never, (logger) => adaptLogger(logger).error({ err }, 'no connection'));
  expect(text).toMatch(/IPv6 has refused.*IPv4 has refused/);
});

test('a wrapper of winston that masks any argument sees each line', async () => {
  const lines: string[] = [];
  const logger = winston.createLogger({ silent: true });
  Object.assign(logger, { info: (...args: unknown[]) => lines.push(args.join().replace('listening', '*')) });
  await (await startServer({ memory: true, client: { port: 0 }, logger })).close();
  expect(lines).toContain('*');
});

describe("a wrapper of winston's warn", () => {
  type Write = (...args: unknown[]) => unknown;
  const mask = (text: unknown): string => (text as string).replaceAll('hunter2', '*');
  const refuse = (...args: unknown[]): never => {
    throw new Error(`cannot mask ${args.join()}`);
  };
  const [MASKED, DROPPED] = ['no login: password *', 'Quorate has dropped a line'];
  const WRAPPERS: [string, (write: Write) => Write, string][] = [
    [
      'takes an entry',
      (write) =>
        (...args) =>
          write(mask((args[0] as Error).message)),
      MASKED,
    ],
    [
      'throws for an entry',
      (write) =>
        (...args) =>
          write(mask(args[0])),
      MASKED,
    ],
    [
      'rejects an entry',
      (write) =>
        async (...args) =>
          write(mask(await args[0])),
      MASKED,
    ],
    ['names its parameters', (write) => (message, meta) => write(mask(message), meta), MASKED],
    ['reads its second parameter', (write) => (message, meta) => write(mask(message), { id: (meta as { id?: number }).id }), MASKED],
    [
      'masks all further arguments',
      (write) =>
        (message, ...rest) =>
          write(mask(message), ...rest.map(mask)),
      MASKED,
    ],
    [
      'has defaults',
      (write) =>
        (first = '') =>
          write(typeof first === 'string' ? mask(first) : first),
      MASKED,
    ],
    ['lets all but texts pass', (write) => (first) => write(typeof first === 'string' ? mask(first) : first), MASKED],
    ['takes the fields first', (write) => (fields, message) => write(mask(message), fields), MASKED],
    ['always throws', () => refuse, DROPPED],
    ['always rejects', () => async (first) => refuse(await first), DROPPED],
  ];
  const warn = async (logger: ClientLogger): Promise<void> => {
    logTo(logger, 'warn', { err: new Error('password hunter2') }, 'no login');
    await new Promise(setImmediate);
  };

  test.each(WRAPPERS)('that %s is never passed by, also in a child', async (_, wrap, line) => {
    const warnings = recordWarnings();
    const text = await outputOf(LOGGERS.winston as never, async (given) => {
      const logger = given as winston.Logger;
      Object.assign(logger, { warn: wrap(logger.warn.bind(logger) as Write) });
      await warn(logger);
      await warn(logger.child({}));
    });
    expect(text.trim().split('\n')).toEqual(Array(2).fill(expect.stringContaining(line)));
    expect([text.includes('hunter2'), warnings]).toEqual([false, []]);
  });

  test('that names no parameter and masks only strings lets a secret pass', async () => {
    const text = await outputOf(LOGGERS.winston as never, async (given) => {
      const logger = given as winston.Logger;
      const write = logger.warn.bind(logger) as Write;
      const masked: Write = (...args) => write(...args.map((arg) => (typeof arg === 'string' ? mask(arg) : arg)));
      await warn(Object.assign(logger, { warn: masked }));
    });
    expect(text).toContain('hunter2');
  });

  test('that hands its arguments on reaches a wrapper of log', async () => {
    const text = await outputOf(LOGGERS.winston as never, async (given) => {
      const logger = given as winston.Logger;
      const [log, write] = [logger.log.bind(logger) as Write, logger.warn.bind(logger) as Write];
      const masked: Write = (level, message) => log(level, mask(message));
      await warn(Object.assign(logger, { log: masked, warn: ((message, ...rest) => write(message, ...rest)) as Write }));
    });
    expect(text).toContain(MASKED);
  });

  test('that is missing leaves the line to log', async () => {
    const log = vi.fn();
    await warn(Object.assign(winston.createLogger({ levels: winston.config.syslog.levels }), { log }));
    expect(log).toHaveBeenCalledWith(expect.objectContaining({ level: 'warn' }));
  });

  test.each(['winston', 'pino', 'Nest'])('is not passed by to the process either, if all of %s fails', async (name) => {
    const warnings = recordWarnings();
    const reject = (...args: unknown[]) => Promise.resolve(args).then(refuse);
    await outputOf(LOGGERS[name] as never, (logger) => warn(Object.assign(logger, { warn: reject, log: refuse })));
    expect(warnings).toEqual([expect.stringMatching(/^Quorate has dropped a line(?!.*(hunter2|login))/)]);
  });
});

test("Nest's logger gets a line whose reason is cyclic", async () => {
  const err: Record<string, unknown> = {};
  err.self = err;
  const text = await outputOf(LOGGERS.Nest as never, async (logger) => logTo(logger, 'error', { err, job: undefined }, 'it has failed'));
  expect(text).toContain('it has failed {"err":"[object]"}');
});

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

test.each(['throws', 'rejects'])("a logger that %s at a job's error still gets the text", async (way) => {
  const warnings = recordWarnings();
  const lines: string[] = [];
  const write = (fields: object, message: string): unknown => lines.push(`${message} ${JSON.stringify(fields)}`);
  const error = way === 'throws' ? write : async (fields: object, message: string) => write(fields, message);
  await using ensemble = await virtualEnsemble({ servers: 1 });
  const coordinator = await openCoordinator(ensemble, { logger: { info() {}, warn() {}, error } });
  coordinator.job('report', { everyMs: 1_000 }, () => Promise.reject(Object.assign(new Error('the secret is wrong'), { cents: 1n })));
  await ensemble.advance(1_500);
  await ensemble.settle(coordinator.close());
  expect([...new Set(lines)]).toEqual(['the job "report" has failed (without its fields, because your logger.error has thrown) {}']);
  expect(warnings).toEqual([]);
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
    const client = { port: 0, misspelt: true };
    const text = await logOf(async (logger) => (await startServer({ memory: true, client, logger })).close());
    expect(text).toContain('listening');
    expect(text).toContain('misspelt is not an option');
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
