/** The names of `prom-client`, loaded in a way that survives bundlers. */
import type * as PromClient from 'prom-client';
import { loadPromClient } from '../libraries.cjs';

const library: typeof PromClient = loadPromClient();

export const Counter: typeof PromClient.Counter = library.Counter;
export type Counter<T extends string = string> = PromClient.Counter<T>;
export const Gauge: typeof PromClient.Gauge = library.Gauge;
export type Gauge = PromClient.Gauge;
export const Registry: typeof PromClient.Registry = library.Registry;
export type Registry = PromClient.Registry;
export const Summary: typeof PromClient.Summary = library.Summary;
export type Summary<T extends string = string> = PromClient.Summary<T>;
export const collectDefaultMetrics: typeof PromClient.collectDefaultMetrics = library.collectDefaultMetrics;
