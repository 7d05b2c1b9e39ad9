/**
 * The script of a member's thread. This version runs the sources. The build replaces the module by
 * one with the whole program as a string, which survives any bundler (scripts/embed-thread.mjs).
 */
import { sourceScript } from './source-script.js';

export const code: string = sourceScript('./main.ts');
