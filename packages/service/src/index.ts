export type { Place } from './coordinator/place.js';
