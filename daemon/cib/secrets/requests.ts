/** What a request does to the secrets. Every replica must get the same result. */
import { md5 } from '../../../cib/digest/md5.js';
import { outdatedNodes, outdatedSecretsIn } from '../../../cib/document/outdated-secrets.js';
import { parseRenames } from '../../../cib/merge/recorded.js';
import type { Request, SecretRequest, StoredSecret } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { SecretsReply } from '../../../lib/clients/cib/secrets.js';
import type { SecretSet } from '../../../lib/store/secret-sets.js';
import type { RequestEntry } from '../ordering.js';

type Secrets = readonly StoredSecret[];

export interface SecretChange {
  readonly secrets: Secrets;
  /** Raises the epoch, so that the change has a revision. */
  readonly request: Request;
}

export const isSameSecret = (a: Pick<SecretRequest, 'resource' | 'name'>, b: StoredSecret): boolean =>
  a.resource === b.resource && a.name === b.name;

/** The secret whose kept values a request deletes too. One that names a value, as that of `unstash` does, deletes no other. */
export const deletedSecret = ({ secret, options }: Request): SecretRequest | undefined =>
  secret?.step === 'delete' && secret.value === undefined && !options?.dryRun ? secret : undefined;

export function answerSecrets(
  set: SecretSet | undefined,
  { step, resource }: SecretRequest,
  cib: Element,
): SecretsReply {
  if (!set) return resource === undefined ? {} : { outdatedOn: outdatedNodes(cib, resource) };
  if (step === 'get') return { secrets: set.secrets.filter((each) => each.resource === resource) };
  return { secrets: set.secrets.map((each) => ({ ...each, value: '' })) };
}

/**
 * @returns undefined if the request changes nothing
 * @throws CibError
 */
export function changeOfSecrets(
  set: SecretSet | undefined,
  entry: RequestEntry,
  cib: Element,
): SecretChange | undefined {
  const { request, now } = entry.job;
  const secret = request.secret as SecretRequest;
  const { step, resource = '', name = '', value } = secret;
  const bump: Request = { ...request, operation: 'bump' };
  const before = set?.secrets ?? secret.imports?.map((each) => ({ ...each, time: now }));
  if (!before) throw new CibError('EAGAIN', 'The membership changed before the secrets were imported: try again');
  const stored = before.find((each) => isSameSecret(secret, each));
  if (step === 'delete' && stored && value !== undefined && value !== stored.value)
    throw new CibError('EEXIST', `The secret ${name} of ${resource} has just got a new value, which was kept`);
  const secrets = before.filter((each) => each !== stored);
  if (step === 'set') secrets.push({ resource, name, value: value ?? '', time: now });
  if (set) return step === 'set' || stored ? { secrets, request: bump } : undefined;
  const requests = [...outdatedSecretsIn(cib).map(({ xml }) => deletionOf(xml)), bump];
  return { secrets, request: requests.length > 1 ? { ...bump, operation: 'transaction', requests } : bump };
}

const deletionOf = ({ name, id = '', parent }: Element): Request => ({
  operation: 'delete',
  section: parent?.name,
  input: new Element(name, { id }),
});

/**
 * Follows a change of the configuration. No value is changed or deleted, except that of a rename's new id.
 * @returns the same list if nothing is to be done
 */
export function afterEdit(before: Secrets, record: string | undefined, cib: Element): Secrets {
  const secrets = afterRenames(before, record);
  if (secrets.every(({ wasUsed }) => wasUsed)) return secrets;
  const ids = new Set([...(cib.child('configuration')?.child('resources')?.walk() ?? [])].map(({ id }) => id));
  const isNowUsed = ({ resource, wasUsed }: StoredSecret): boolean => !wasUsed && ids.has(resource.split(':')[0]);
  return secrets.some(isNowUsed)
    ? secrets.map((each) => (isNowUsed(each) ? { ...each, wasUsed: true } : each))
    : secrets;
}

/** Copies the values of renamed resources, including those of a unique clone's instances. */
function afterRenames(secrets: Secrets, record: string | undefined): Secrets {
  const renames = new Map(parseRenames(record));
  const copies = secrets.flatMap((secret) => {
    const [id = ''] = secret.resource.split(':');
    const to = renames.get(id);
    return to === undefined ? [] : [{ ...secret, resource: to + secret.resource.slice(id.length) }];
  });
  if (copies.length === 0) return secrets;
  return [...secrets.filter((secret) => !copies.some((copy) => isSameSecret(copy, secret))), ...copies];
}

/** Two partitions can have the same term and sequence number, but not the same requesting node. */
export function newSet(secrets: Secrets, term: number, { sequence, job }: RequestEntry): SecretSet {
  const id = md5().update(`${term} ${sequence} ${job.now} ${job.request.origin?.node}`).digest('hex');
  return { id, secrets };
}
