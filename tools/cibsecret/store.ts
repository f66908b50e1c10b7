/** Where cibsecret finds and puts the values. */
import type { SecretRequest } from '../../cib/operations/request.js';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import { type SecretFiles, whyNotStorable } from '../../lib/agents/secret-files.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { changeSecrets, readSecrets } from '../../lib/clients/cib/secrets.js';

export interface Store {
  get(resource: string, name: string): Promise<string | undefined>;
  /** @throws CibError if the secret is missing or damaged */
  verified(resource: string, name: string): Promise<string>;
  /** Comes before a change of the CIB that presumes a change of the store. */
  requireChangeable(): Promise<void>;
  set(resource: string, name: string, value: string): Promise<void>;
  /** @param expected the secret is kept if it has another value by now. Without it, a replaced value is deleted too */
  remove(resource: string, name: string, expected?: string): Promise<void>;
  /** @returns whether the nodes' files had to be imported */
  sync(): Promise<boolean>;
  /** Has the nodes probe again where a secret of this resource, or of any, was missing. */
  cleanUp(resource: string | undefined): Promise<void>;
}

/**
 * This node's files, while no cluster runs. It imports them when it starts.
 * @param refusal why they must not be changed
 */
export function fileStore(files: SecretFiles, refusal: CibError | undefined): Store {
  const requireChangeable = async (): Promise<void> => {
    if (refusal) throw refusal;
  };
  const failing =
    (action: string, resource: string, name: string) =>
    (error: unknown): never => {
      throw fromSystemError(error, `Could not ${action} file ${files.directory}/${resource}/${name}`);
    };
  return {
    get: async (resource, name) => files.read(resource, name).text,
    async verified(resource, name) {
      const { value, text, checksum } = files.read(resource, name);
      const subject = `for resource ${resource} parameter ${name}`;
      if (checksum === undefined) throw new CibError('ENOENT', `No checksum ${subject}`);
      if (value === undefined && text?.includes('\ufffd'))
        throw new CibError('digest_mismatch', `Invalid secret ${subject}: it is not UTF-8; set it again`);
      if (value === undefined) throw new CibError('digest_mismatch', `Checksum mismatch ${subject}`);
      return value;
    },
    requireChangeable,
    async set(resource, name, value) {
      const error = refusal ?? whyNotStorable(resource, name, value);
      if (error) throw error;
      await files.write(resource, name, value).catch(failing('create', resource, name));
    },
    async remove(resource, name, expected) {
      await requireChangeable();
      await files.remove(resource, name).catch(failing('remove', resource, name));
      if (expected === undefined) await files.removeReplaced(resource, name).catch(failing('remove', resource, name));
    },
    sync: () => Promise.reject(refusal ?? new CibError('ENOTCONN', 'sync requires a running cluster')),
    cleanUp: async () => {},
  };
}

/** @param local has the values until the cluster has imported them */
export function clusterStore(
  client: CibClient,
  local: Store,
  options: Pick<SecretRequest, 'isForced' | 'from'>,
  cleanUp: Store['cleanUp'],
): Store {
  const change = (request: SecretRequest): Promise<void> => changeSecrets(client, { ...options, ...request });
  const valuesOf = async (resource: string) =>
    (await readSecrets(client, { step: 'get', resource, isOrdered: true })).secrets;
  return {
    async get(resource, name) {
      const secrets = await valuesOf(resource);
      return secrets ? secrets.find((each) => each.name === name)?.value : local.get(resource, name);
    },
    async verified(resource, name) {
      const secrets = await valuesOf(resource);
      const value = secrets ? secrets.find((each) => each.name === name)?.value : await local.verified(resource, name);
      if (value === undefined) throw new CibError('ENOENT', `No secret for resource ${resource} parameter ${name}`);
      return value;
    },
    requireChangeable: () => change({ step: 'sync' }),
    set: (resource, name, value) => change({ step: 'set', resource, name, value }),
    remove: (resource, name, value) => change({ step: 'delete', resource, name, value }),
    async sync() {
      const before = await readSecrets(client, { step: 'list' });
      await change({ step: 'sync' });
      return !before.secrets && ((await readSecrets(client, { step: 'list' })).secrets?.length ?? 0) > 0;
    },
    cleanUp,
  };
}
