/**
 * Runs the commands of `quorate shell`.
 *
 * It imports the command table from the sources of `cli`. A copy would drift, and an export would
 * be public for the sake of one page that is not published.
 */
import type { Client } from '@quorate/client';
import { type Command, commands, type Invocation } from '../../../cli/src/shell-commands.js';
import { errorText, eventText } from '../../../cli/src/shell-text.js';
import { wordsOf } from '../../../cli/src/shell-words.js';

/** Runs one line and prints its answer or its error. Watch events are printed when they arrive. */
export async function runCommand(client: Client, line: string, print: (text: string) => void): Promise<void> {
  try {
    const [name = '', ...words] = wordsOf(line);
    if (name === 'help') return print([...commands.values()].map(({ usage }) => usage).join('\n'));
    const command = commands.get(name);
    if (command === undefined) throw new Error(`there is no command ${JSON.stringify(name)}: help lists them`);
    const { text } = await command.run({ client, ...parseWords(command, words), onEvent: (event) => print(eventText(event)) });
    if (text !== '') print(text);
  } catch (error) {
    print(errorText(error));
  }
}

/** Separates options from arguments. Browsers lack the `parseArgs` that the shell uses. */
function parseWords({ usage, options = {}, args: [min, max] }: Command, words: string[]): Pick<Invocation, 'values' | 'args'> {
  const values: Record<string, string | boolean | undefined> = {};
  const args: string[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--') args.push(...words.splice(0));
    else if (!word.startsWith('-')) args.push(word);
    else {
      const [name, option] = Object.entries(options).find(([long, { short }]) => word === `-${short}` || word === `--${long}`) ?? [];
      if (name === undefined) throw new Error(`there is no option ${word}: ${usage}`);
      values[name] = option?.type === 'boolean' || words.shift();
      if (values[name] === undefined) throw new Error(`${word} needs a value: ${usage}`);
    }
  }
  if (args.length < min || args.length > max) throw new Error(usage);
  return { values, args };
}
