import type * as Jks from 'jks-js';
import type * as Forge from 'node-forge';
import type * as PromClient from 'prom-client';
import type * as Ws from 'ws' with { 'resolution-mode': 'import' };

export const filename: string | undefined;

export function loadForge(): typeof Forge;
export function loadJks(): typeof Jks;
export function loadPromClient(): typeof PromClient;
export function loadWs(): typeof Ws;
