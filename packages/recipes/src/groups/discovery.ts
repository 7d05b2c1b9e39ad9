/** Services and their instances. */
import type { CallOptions, Client } from '@quorate/client';
import { checkOptions, joinPath, validatePath } from '@quorate/protocol/internal';
import { checkComponent } from '../parts/arguments.js';
import type { ZnodeOptions } from '../parts/parents.js';
import { encodeValue, type ValueSchema } from '../values/schema.js';
import { type Joined, Membership } from './membership.js';
import { ServiceView, type ServiceViewOptions } from './service-view.js';

/** Options of `register`. */
export interface RegisterOptions<T, Input = T> extends CallOptions {
  /** The name of the instance: one component of a path. Consistent hashing goes by it. */
  readonly id: string;
  /**
   * The data that callers need, such as the address of the instance. It may be anything that JSON
   * can represent.
   */
  readonly data: Input;
  /** The schema that checks `data`. They are stored as they are, not as its output. */
  readonly schema?: ValueSchema<T, Input> | undefined;
}

/**
 * Services by name. An instance is listed while its process lives, and callers choose among the
 * instances that are listed.
 *
 * @example
 * const discovery = new Discovery(client, '/services');
 * const data = { url: 'http://10.0.0.1:80' };
 * await using instance = await discovery.register('mail', { id: 'mail-1', data });
 * // Elsewhere:
 * await using mail = await discovery.view<{ url: string }>('mail', { balancer: leastLoaded() });
 * const response = await mail.use(({ data }) => fetch(data.url), { tries: 3 });
 */
export class Discovery {
  readonly path: string;
  readonly #client: Client;
  readonly #options: ZnodeOptions;

  /**
   * @param path the directory of the services. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: ZnodeOptions = {}) {
    validatePath(path);
    checkOptions('Discovery', options, ['acl']);
    this.path = path;
    this.#client = client;
    this.#options = { acl: options.acl };
  }

  /**
   * Makes an instance known until the registration is released or the session ends.
   *
   * @throws RecipeError INVALID_DATA if the schema rejects the data.
   * @throws TypeError if an option is wrong.
   * @throws as `Membership.join`.
   */
  async register<T, Input = T>(service: string, options: RegisterOptions<T, Input>): Promise<Joined> {
    checkOptions('register', options, ['id', 'data', 'schema', 'signal']);
    const { id, data, schema, signal } = options ?? {};
    checkComponent('id', id);
    const group = this.#group(service);
    return group.join(id, { data: await encodeValue(joinPath(group.path, id), data, schema), signal });
  }

  /**
   * Returns a view of the instances of a service. It has all instances that were registered before
   * the call, and it is kept up to date.
   *
   * @throws TypeError if an option is wrong.
   * @throws any error of a read.
   */
  async view<T>(service: string, options: ServiceViewOptions<T> & CallOptions = {}): Promise<ServiceView<T>> {
    checkOptions('view', options, ['balancer', 'schema', 'onInvalid', 'signal']);
    const group = await this.#group(service).view({ signal: options.signal });
    return ServiceView.open(this.#client, service, group, options);
  }

  #group(service: string): Membership {
    checkComponent('service', service);
    return new Membership(this.#client, joinPath(this.path, service), this.#options);
  }
}
