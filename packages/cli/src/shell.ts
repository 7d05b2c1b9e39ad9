/**
 * `quorate shell`: a zkCli.sh built on our client. Runs one command, or reads many.
 *
 * At a terminal it has a history, TAB completes commands and paths, and control characters in
 * values and ids are escaped. Output to a pipe or a file is exact. With `--json`, events and errors
 * are lines of JSON too.
 *
 * If no server answers within 10 s, the shell says why, and exits with 1. It keeps using the
 * servers that it was given, even if they are removed from the ensemble. A line beyond the limits
 * fails like an invalid command, and a signal stops a script after its current command.
 */

import { existsSync } from 'node:fs';
import { createInterface, type Interface } from 'node:readline';
import { parseArgs } from 'node:util';
import { ChangesError, type Client, forwardAbort, isFinal, LoginError, onAbort, onEnd, unlessAborted } from '@quorate/client/internal';
import { printable } from '@quorate/ports/internal';
import { isZooKeeperError } from '@quorate/protocol';
import { fileText } from '@quorate/protocol/internal';
import { closeSession, openSession, REACH_HELP, type ReachValues, reach, reachOptions } from './given-client.js';
import { readSmallFile } from './given-file.js';
import { givenPlace, PLACE_HELP } from './given-place.js';
import { ExitCode, type Io, isTerminal, UsageError, writeLines } from './io.js';
import { type Answer, type Command, commands } from './shell-commands.js';
import { complete } from './shell-completion.js';
import { linesOf } from './shell-lines.js';
import { errorText, eventText } from './shell-text.js';
import { wordsOf } from './shell-words.js';

export const SHELL_HELP = `quorate shell [PLACE] [options] [command]: runs commands against any ZooKeeper

Without a command it reads one command per line from the terminal or standard input.

${PLACE_HELP}
  -server PLACE         the same as PLACE (default 127.0.0.1:2181)
  -timeout MS           the requested session timeout (default 30000)
  -r                    accept a read-only server
  --json                show each answer as a line of JSON

${REACH_HELP}
Without --jaas, -Djava.security.auth.login.config in $CLIENT_JVMFLAGS or $JVMFLAGS names that file.

Commands, besides help, history and quit (or exit):

${[...commands.values()].map(({ usage }) => `  ${usage}\n`).join('')}
Exit code: 0 on success, 1 if the command failed, 2 if it is invalid. A script runs to its end and
exits with the code of its first failed command, or with 1 if a signal stops it. A terminal session
exits with 0.
`;

export const shellOptions = {
  server: { type: 'string' },
  timeout: { type: 'string' },
  r: { type: 'boolean' },
  ...reachOptions,
  json: { type: 'boolean' },
} as const;

/** The shell commands that may be given on the command line. */
export const shellWords: readonly string[] = [...commands.keys()];

const SESSION_TIMEOUT_MS = 30_000;

/** The logger of the shell's client. The shell reports the states of its session itself. */
const SILENT = { info() {}, warn() {}, error() {} };
const HISTORY_LINES = 1_000;
/** The bytes of a line that the history keeps. */
const HISTORY_LINE_BYTES = 4_096;

/** The line that the shell prints when its connection changes. */
const STATE_TEXTS = {
  CONNECTING: 'the connection is lost; reconnecting',
  CONNECTED: 'connected again',
  CONNECTED_READ_ONLY: 'connected again, to a read-only server',
} as const;

interface Options {
  readonly where: string;
  readonly sessionTimeoutMs: number;
  readonly canBeReadOnly: boolean;
  readonly values: ReachValues;
  readonly json: boolean;
  readonly command: readonly string[];
}

export async function shell(args: readonly string[], io: Io): Promise<ExitCode> {
  const options = optionsOf(args);
  const { where, values, sessionTimeoutMs, canBeReadOnly, command } = options;
  await using reached = await reach(givenPlace(where, { values, io, bareName: 'host' }), values, io);
  // Like zkCli.sh, the shell stays with the servers that the operator has named.
  const client = await openSession(reached, io, { sessionTimeoutMs, canBeReadOnly, followEnsemble: false, logger: SILENT });
  client.onState((state) => {
    if (!isFinal(state)) io.stderr.write(`${STATE_TEXTS[state]}\n`);
  });
  try {
    const session = new Shell(client, io, options);
    return await (command.length > 0 ? session.runCommand(command) : session.runLines());
  } finally {
    await closeSession(client);
  }
}

/**
 * Parses the place and the options before the command; everything after them belongs to the
 * command. An option has one dash, as in zkCli.sh, or two.
 */
function optionsOf(args: readonly string[]): Options {
  const given: Partial<Record<keyof typeof shellOptions, string>> = {};
  let at = 0;
  for (; at < args.length; at++) {
    const word = args[at] as string;
    if (word.startsWith('-')) {
      const name = word.replace(/^--?/, '');
      if (!isOption(name)) throw new UsageError(`there is no option ${word}: quorate shell --help lists them`);
      given[name] = shellOptions[name].type === 'string' ? valueOf(args, ++at, name) : '';
    } else if (given.server === undefined && isPlace(word)) given.server = word;
    else break;
  }
  const { server = '127.0.0.1:2181', timeout, r, json, 'insecure-peers': insecure, ...values } = given;
  return {
    where: server,
    sessionTimeoutMs: timeout === undefined ? SESSION_TIMEOUT_MS : Number(timeout),
    canBeReadOnly: r !== undefined,
    values: { ...values, ...(insecure !== undefined && { 'insecure-peers': true }) },
    json: json !== undefined,
    command: args.slice(at),
  };
}

/** Returns true for a word that cannot be meant as a command. */
function isPlace(word: string): boolean {
  return /[:/.,]|^memory$/.test(word) || (!commands.has(word) && existsSync(word));
}

function isOption(name: string): name is keyof typeof shellOptions {
  return Object.hasOwn(shellOptions, name);
}

function valueOf(args: readonly string[], at: number, name: string): string {
  const value = args[at];
  if (value === undefined) throw new UsageError(`-${name} needs a value`);
  return value;
}

/** The standard output has failed, so it cannot show this error. */
class OutputError extends Error {}

class Shell {
  readonly #client: Client;
  readonly #io: Io;
  readonly #options: Options;
  readonly #history: string[] = [];
  /** The exit code of the first command that failed. */
  #failure: ExitCode = ExitCode.OK;
  #terminal: Interface | undefined;

  constructor(client: Client, io: Io, options: Options) {
    this.#client = client;
    this.#io = io;
    this.#options = options;
  }

  /**
   * Runs commands until `quit`, the end of the input or the end of the session. Continues after a
   * failed command.
   */
  async runLines(): Promise<ExitCode> {
    const { stdin, stdout } = this.#io;
    const terminal = isTerminal(stdin) && isTerminal(stdout) ? this.#openTerminal() : undefined;
    this.#terminal = terminal;
    let isOver = false;
    const end = (): void => {
      isOver = true;
      if (terminal === undefined) stdin.destroy();
      else terminal.close();
    };
    // The loop must begin before the lines are closed, or it would never end.
    const loop = terminal?.[Symbol.asyncIterator]() ?? linesOf(stdin);
    this.#prompt(terminal);
    const stops = [onAbort(this.#io.stop, end), onEnd(this.#client, end)];
    for await (const line of loop) {
      if (isOver || !(await this.#runLine(line))) break;
      this.#prompt(terminal);
    }
    for (const stop of stops) stop();
    end();
    if (this.#io.stop.aborted && !isTerminal(stdin)) {
      this.#printLine(this.#io.stderr, 'a signal has stopped the script, so any later lines were not run');
      return ExitCode.FAILED;
    }
    // A user at a terminal has already seen the failures.
    if (!isFinal(this.#client.state)) return isTerminal(this.#io.stdin) ? ExitCode.OK : this.#failure;
    this.#printLine(this.#io.stderr, `the session has ended: ${this.#client.state}${this.#loginFailure}`);
    return ExitCode.FAILED;
  }

  /** The reason after a colon, if a login has failed; otherwise empty. */
  get #loginFailure(): string {
    const reason = this.#client.disconnectReason;
    return reason instanceof LoginError || reason?.cause instanceof LoginError ? `: ${reason.message}` : '';
  }

  #openTerminal(): Interface {
    const { stdin, stdout } = this.#io;
    return createInterface({
      input: stdin,
      output: stdout,
      terminal: true,
      historySize: HISTORY_LINES,
      completer: (line: string, done: (error: null, result: [string[], string]) => void) => {
        complete(this.#client, line).then(
          (result) => done(null, result),
          () => done(null, [[], line]),
        );
      },
    });
  }

  #prompt(lines: Interface | undefined): void {
    if (lines === undefined) return;
    lines.setPrompt(`[zk: ${this.#options.where}(${this.#client.state}) ${this.#history.length}] `);
    lines.prompt();
  }

  /** Runs one line. Returns false if the shell should exit. */
  async #runLine(line: string): Promise<boolean> {
    let words: string[];
    try {
      words = wordsOf(line);
    } catch (error) {
      this.#printLine(this.#io.stderr, (error as Error).message);
      this.#noteFailure(ExitCode.USAGE);
      return true;
    }
    const [name] = words;
    if (name === undefined) return true;
    if (name === 'quit' || name === 'exit' || name === 'close') return false;
    // Keep credentials out of the history.
    this.#history.push(name === 'addauth' ? `addauth ${words[1] ?? ''} …` : shortened(line.trim()));
    if (this.#history.length > HISTORY_LINES) this.#history.shift();
    if (name === 'help') this.#printLine(this.#io.stdout, helpText());
    else if (name === 'history') this.#printLine(this.#io.stdout, this.#history.map((each, index) => `${index} - ${each}`).join('\n'));
    else this.#noteFailure(await this.runCommand(words));
    return true;
  }

  #noteFailure(code: ExitCode): void {
    if (this.#failure === ExitCode.OK) this.#failure = code;
  }

  async runCommand([name = '', ...args]: readonly string[]): Promise<ExitCode> {
    try {
      const command = commands.get(name);
      if (command === undefined) throw new UsageError(`there is no command ${JSON.stringify(name)}: help lists them`);
      this.#showAnswer(await this.#parseAndCall(command, args));
      return ExitCode.OK;
    } catch (error) {
      this.#showError(error);
      return error instanceof UsageError ? ExitCode.USAGE : ExitCode.FAILED;
    }
  }

  #parseAndCall({ usage, args: [min, max], options = {}, run }: Command, words: readonly string[]): Promise<Answer> {
    const { values, positionals } = parsed(words, options, usage);
    if (positionals.length < min || positionals.length > max) throw new UsageError(usage);
    return run({
      client: this.#client,
      values: values as Readonly<Record<string, string | boolean | undefined>>,
      args: positionals,
      shown: isTerminal(this.#io.stdout) ? printable : String,
      readFile: async (path) => fileText(readSmallFile(path), path),
      follow: (answers) => this.#follow(answers),
      onEvent: (event) => this.#showAnswer({ text: eventText(event), json: { event } }),
    });
  }

  /**
   * Prints answers until a signal, Ctrl-C at the prompt's terminal, or the end of the output's
   * reader. It asks for the next answer only when the last one is written.
   */
  async #follow(answers: (signal: AbortSignal) => AsyncIterable<Answer>): Promise<void> {
    const stopping = new AbortController();
    const { signal } = stopping;
    const stop = (): void => stopping.abort();
    const ignoreSignals = forwardAbort(stopping, this.#io.stop);
    this.#terminal?.on('SIGINT', stop).on('close', stop);
    try {
      for await (const answer of answers(signal)) {
        const written = new Promise<Error | null | undefined>((resolve) =>
          writeLines(this.#io.stdout, `${this.#textOf(answer)}\n`, resolve),
        );
        const error: NodeJS.ErrnoException | null | undefined = await unlessAborted(written, { signal });
        if (error?.code === 'EPIPE') return;
        if (error) throw new OutputError(`the output cannot be written: ${error.message}. Go on from its last cursor with -a`);
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      ignoreSignals();
      this.#terminal?.off('SIGINT', stop).off('close', stop);
    }
  }

  #showAnswer(answer: Answer): void {
    const text = this.#textOf(answer);
    if (text !== '') this.#printLine(this.#io.stdout, text);
  }

  #textOf(answer: Answer): string {
    return this.#options.json ? (JSON.stringify(answer.json) ?? '') : answer.text;
  }

  #showError(error: unknown): void {
    const { stdout, stderr } = this.#io;
    if (!this.#options.json || error instanceof UsageError || error instanceof OutputError)
      return this.#printLine(stderr, errorText(error));
    const code = isZooKeeperError(error) || error instanceof ChangesError ? error.code : undefined;
    this.#printLine(stdout, JSON.stringify({ error: { code, message: (error as Error).message } }));
  }

  #printLine(to: Io['stdout'], text: string): void {
    writeLines(to, `${text}\n`);
  }
}

function parsed(words: readonly string[], options: NonNullable<Command['options']>, usage: string): ReturnType<typeof parseArgs> {
  // zkCli.sh writes long options with one dash, as in `reconfig -add`.
  const long = Object.keys(options).filter((name) => options[name]?.short === undefined);
  const args = words.map((word) => (long.some((name) => word === `-${name}`) ? `-${word}` : word));
  // A version may be negative, and `parseArgs` takes a value with a dash only in the same word.
  const at = args.indexOf('-v');
  if (at !== -1 && /^-\d+$/.test(args[at + 1] ?? '')) args.splice(at, 2, `-v${args[at + 1]}`);
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\n${usage}`);
  }
}

/** Returns a copy of the beginning of a line. A slice would keep the whole line in memory. */
function shortened(line: string): string {
  const bytes = Buffer.from(line);
  return bytes.toString('utf8', 0, HISTORY_LINE_BYTES) + (bytes.length > HISTORY_LINE_BYTES ? ' …' : '');
}

function helpText(): string {
  return [...[...commands.values()].map(({ usage }) => `\t${usage}`), '\thistory', '\tquit', '\texit'].join('\n');
}
