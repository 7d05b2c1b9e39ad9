export type { EnsembleMedium } from 'quorate';
export { mediumConnector } from 'quorate';
