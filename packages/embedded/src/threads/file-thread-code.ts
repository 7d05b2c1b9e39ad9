/** The script of the thread of `file:`. The build replaces it as it does `thread-code.ts`. */
import { sourceScript } from './source-script.js';

export const code: string = sourceScript('./file-main.ts');
