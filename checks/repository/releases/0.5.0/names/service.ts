export type { FailedTask, LimiterOptions } from '@quorate/service';
export { PostponeError } from '@quorate/service';
