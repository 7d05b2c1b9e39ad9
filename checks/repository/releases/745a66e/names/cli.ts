export type { Io } from '@quorate/cli';
export { ExitCode, main } from '@quorate/cli';
