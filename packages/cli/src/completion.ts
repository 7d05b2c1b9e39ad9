/** `quorate completion`: builds bash and zsh completion from the option tables of the commands. */
import { UsageError } from './io.js';

export const COMPLETION_HELP = `quorate completion bash|zsh: prints a shell completion script

Add this line to ~/.bashrc. For zsh, write zsh instead, and add it to ~/.zshrc after compinit.

  source <(quorate completion bash)
`;

/** The script template for each shell. If no word matches, the shell completes file names. */
const SHELLS: ReadonlyMap<string, (cases: string, commands: string) => string> = new Map([
  [
    'bash',
    (cases, commands) => `_quorate() {
  local words='${commands}'
  if ((COMP_CWORD > 1)); then
    case \${COMP_WORDS[1]} in
${cases}
    esac
  fi
  COMPREPLY=($(compgen -W "$words" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _quorate quorate
`,
  ],
  [
    'zsh',
    (cases, commands) => `_quorate() {
  local words_='${commands}'
  if ((CURRENT > 2)); then
    case $words[2] in
${cases.replaceAll('words=', 'words_=')}
    esac
  fi
  compadd -- \${=words_} || _files
}
compdef _quorate quorate
`,
  ],
]);

/**
 * Returns the completion script for the shell named in the arguments.
 *
 * @param words the words that may follow each command.
 */
export function completionScript([shell = '', ...more]: readonly string[], words: ReadonlyMap<string, readonly string[]>): string {
  const write = SHELLS.get(shell);
  if (write === undefined || more.length > 0) throw new UsageError('completion takes the name of a shell: bash or zsh');
  const cases = [...words].map(([command, following]) => `      ${command}) words='${following.join(' ')}' ;;`);
  return write(cases.join('\n'), [...words.keys()].join(' '));
}
