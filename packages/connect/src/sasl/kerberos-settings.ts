/** The few things that Kerberos offers only beside the GSS-API. */
import { type GssLibrary, gssLibrary, offThread, type Pointer } from './gss-library.js';

/** Returns the default realm of `krb5.conf`; undefined if it has none. */
export async function defaultRealm(): Promise<string | undefined> {
  const library = await gssLibrary();
  // The library may ask DNS for the realm.
  return library.remoteCalls.run(() =>
    withContext(library, async (context) => {
      const realm: [Pointer] = [null];
      if ((await offThread(library.getDefaultRealm, context, realm)) !== 0) return undefined;
      const text = library.textAt(realm[0]);
      library.freeDefaultRealm(context, realm[0]);
      return text;
    }),
  );
}

/** Destroys a cache of the kind `MEMORY:`, which would otherwise last as long as the process. */
export async function destroyMemoryCache(name: string): Promise<void> {
  const library = await gssLibrary();
  return withContext(library, async (context) => {
    const cache: [Pointer] = [null];
    if (library.ccResolve(context, name, cache) === 0) library.ccDestroy(context, cache[0]);
  });
}

async function withContext<T>(library: GssLibrary, task: (context: Pointer) => Promise<T>): Promise<T> {
  const context: [Pointer] = [null];
  const code = await offThread(library.initContext, context);
  if (code !== 0) throw new Error(`Kerberos cannot read ${process.env['KRB5_CONFIG'] ?? '/etc/krb5.conf'} (error ${code})`);
  try {
    return await task(context[0]);
  } finally {
    library.freeContext(context[0]);
  }
}
