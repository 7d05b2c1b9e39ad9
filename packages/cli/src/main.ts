/** `quorate COMMAND …`: finds the command, runs it, and turns its errors into an exit code. */
import { FULL_VERSION } from '@quorate/system/internal';
import { BACKUP_HELP, backup, backupOptions } from './backup.js';
import { COMPLETION_HELP, completionScript } from './completion.js';
import { DOCTOR_HELP, doctor, doctorOptions } from './doctor.js';
import { EXPORT_HELP, exportDirectory, exportOptions } from './export.js';
import { FORMAT_HELP, format, formatOptions } from './format.js';
import { reachOptions } from './given-client.js';
import { PLACE_HELP } from './given-place.js';
import { IMPORT_HELP, importDirectory, importOptions } from './import.js';
import { ExitCode, type Io, UsageError, writeLines } from './io.js';
import { MAY_STOP_HELP, mayStop, mayStopOptions } from './may-stop.js';
import { RECOVER_HELP, recover, recoverOptions } from './recover.js';
import { RESTORE_HELP, restore, restoreOptions } from './restore.js';
import { SERVE_HELP, serve, serveOptions } from './serve.js';
import { SHELL_HELP, shell, shellOptions, shellWords } from './shell.js';
import { EXPORT_TREE_HELP, exportTree, IMPORT_TREE_HELP, importTree, importTreeOptions } from './subtrees.js';
import { UI_HELP, ui, uiOptions } from './ui.js';

const HELP = `quorate: a ZooKeeper server, and a shell for any ZooKeeper

  quorate serve [zoo.cfg] [options]    run a server
  quorate format --data DIR --name NAME
                                       give a new ensemble a name, or a backup to begin with
  quorate shell [PLACE] [command]      read and write znodes
  quorate ui [PLACE]                   serve a dashboard on this computer
  quorate export-tree, import-tree     copy a subtree to JSON, and back
  quorate import APACHE-DIR …          take over a data directory of Apache ZooKeeper
  quorate export … APACHE-DIR          write one
  quorate doctor PLACE                 say what is wrong with a data directory or with running servers
  quorate may-stop [HOST:PORT]         say whether a server may be stopped now, or wait until it may
  quorate backup PLACE FILE            save all data
  quorate restore FILE PLACE           put a backup into a directory without data
  quorate recover PLACE                go on after damage, or after the loss of a majority
  quorate completion bash|zsh          print a shell completion script
  quorate version

${PLACE_HELP}
quorate COMMAND --help says more.
`;

interface Command {
  readonly help: string;
  readonly run: (args: readonly string[], io: Io) => Promise<ExitCode>;
  /** The options and other words that may follow the command, for completion. */
  readonly options?: Readonly<Record<string, unknown>>;
  readonly words?: readonly string[];
}

const commands: ReadonlyMap<string, Command> = new Map(
  Object.entries<Command>({
    serve: { help: SERVE_HELP, run: serve, options: serveOptions },
    format: { help: FORMAT_HELP, run: format, options: formatOptions },
    shell: { help: SHELL_HELP, run: shell, options: shellOptions, words: shellWords },
    ui: { help: UI_HELP, run: ui, options: uiOptions },
    'export-tree': { help: EXPORT_TREE_HELP, run: exportTree, options: reachOptions },
    'import-tree': { help: IMPORT_TREE_HELP, run: importTree, options: importTreeOptions },
    import: { help: IMPORT_HELP, run: importDirectory, options: importOptions },
    export: { help: EXPORT_HELP, run: exportDirectory, options: exportOptions },
    doctor: { help: DOCTOR_HELP, run: doctor, options: doctorOptions },
    'may-stop': { help: MAY_STOP_HELP, run: mayStop, options: mayStopOptions },
    backup: { help: BACKUP_HELP, run: backup, options: backupOptions },
    restore: { help: RESTORE_HELP, run: restore, options: restoreOptions },
    recover: { help: RECOVER_HELP, run: recover, options: recoverOptions },
    completion: { help: COMPLETION_HELP, run: completion, words: ['bash', 'zsh'] },
  }),
);

async function completion(args: readonly string[], io: Io): Promise<ExitCode> {
  const words = [...commands].map(([name, { options = {}, words = [] }]): [string, readonly string[]] => [
    name,
    [...words, ...Object.keys({ ...options, help: {} }).map((option) => `--${option}`)],
  ]);
  io.stdout.write(completionScript(args, new Map([...words, ['version', []], ['help', []]])));
  return ExitCode.OK;
}

/** Runs a command and returns its exit code. Never throws: errors are written to `stderr`. */
export async function main(args: readonly string[], io: Io): Promise<ExitCode> {
  const [command, ...rest] = args;
  try {
    const known = commands.get(command ?? '');
    if (known !== undefined) return await helpOr(known, rest, io);
    switch (command) {
      case 'version':
      case '--version':
        io.stdout.write(`${FULL_VERSION}\n`);
        return ExitCode.OK;
      case 'help':
      case '--help':
      case '-h':
        io.stdout.write(HELP);
        return ExitCode.OK;
      case undefined:
        io.stderr.write(HELP);
        return ExitCode.USAGE;
      default:
        throw new UsageError(`there is no command ${JSON.stringify(command)}: quorate help lists them`);
    }
  } catch (error) {
    const { message } = error as Error;
    writeLines(io.stderr, `quorate: ${message}\n`);
    return isUsage(error) ? ExitCode.USAGE : ExitCode.FAILED;
  }
}

function helpOr({ help, run }: Command, args: readonly string[], io: Io): Promise<ExitCode> {
  // Only the first argument counts: `shell ls --help` is for the shell.
  if (args[0] !== '--help' && args[0] !== '-h') return run(args, io);
  io.stdout.write(help);
  return Promise.resolve(ExitCode.OK);
}

/**
 * Returns true if the error is about the options or `zoo.cfg`. Both `util.parseArgs` and option
 * validation throw TypeError.
 */
function isUsage(error: unknown): boolean {
  return error instanceof UsageError || error instanceof TypeError || (error instanceof Error && error.name === 'ZooCfgError');
}
