// The platform APIs that web packages may use. Browsers, Node, Bun and Deno all have the abort
// interfaces. Node has WebSocket from version 22. Published declarations refer to AbortSignal,
// which the user's own type library declares.

interface AbortSignal {
  readonly aborted: boolean;
  readonly reason: unknown;
  throwIfAborted(): void;
  addEventListener(type: 'abort', listener: () => void, options?: { readonly once?: boolean }): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

interface AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}

declare const AbortController: { new (): AbortController };

declare const WebSocket:
  | (new (
      url: string,
    ) => {
      binaryType: string;
      send(bytes: Uint8Array): void;
      close(): void;
      addEventListener(type: 'open' | 'message' | 'error' | 'close', listener: (event: object) => void): void;
    })
  | undefined;
