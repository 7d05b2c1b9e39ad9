/** The platform's coders of text. They are pure, so a core may use them. */

interface TextCoders {
  readonly TextDecoder: new (label: string, options: { fatal?: boolean; ignoreBOM?: boolean }) => { decode(bytes: Uint8Array): string };
  readonly TextEncoder: new () => { encodeInto(text: string, bytes: Uint8Array): { readonly written: number } };
}

interface Platform extends TextCoders {
  btoa(binary: string): string;
  /** Exists in Node, Bun and Deno, not in browsers. */
  readonly process?: { getBuiltinModule?(name: 'node:util'): TextCoders };
}

const platform = globalThis as unknown as Platform;

/** Node's module comes first, because Jest's jsdom has neither global. */
export const { TextDecoder, TextEncoder } = platform.process?.getBuiltinModule?.('node:util') ?? platform;

/** Returns the base64 of a few bytes, such as those of a hash. */
export function base64(bytes: Uint8Array): string {
  return platform.btoa(String.fromCharCode(...bytes));
}
