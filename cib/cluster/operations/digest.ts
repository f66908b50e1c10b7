import { md5 } from '../../digest/md5.js';
import { FEATURE_SET } from '../../document/empty.js';
import { int } from '../../number/int.js';
import { WITHHELD_DIGEST } from '../../options/secrets.js';
import { compareVersions } from '../../rules/compare.js';
import { formatInterval } from '../../time/interval.js';
import type { Element } from '../../xml/element.js';
import { escapeAttribute } from '../../xml/serialize.js';
import { pairsOf } from '../context.js';
import { whereActive } from '../kinds/status.js';
import { note } from '../log.js';
import { parameters } from '../meta.js';
import { agentCapabilities } from '../model/agent.js';
import type { AgentParameters, ConfigurationCache, Pairs } from '../model/configuration-cache.js';
import type { DigestComparison, OperationDigest } from '../model/digest.js';
import type { Node } from '../model/node.js';
import { bundleOf } from '../model/relations.js';
import type { Resource } from '../model/resource.js';
import { findConfig } from './config.js';
import { metaOf } from './shared-meta.js';

/** Attributes that digests exclude. */
const NON_PARAMETER = /^(?:CRM_meta_.*|id|crm_feature_set|op-digest|on_node|on_node_uuid|pcmk_external_ip)$/s;
const TIMEOUT = 'CRM_meta_timeout';
/** From this feature set on, secure digests cover all parameters except the secret ones. */
const FULL_SECURE_DIGEST_SINCE = '3.16.0';

/** MD5 of parameters, in the form in which the cluster records it. */
export function parameterDigest(values: ReadonlyMap<string, string>): string {
  let text = ' <parameters';
  const names = [...values.keys()];
  if (names.length > 1) names.sort();
  for (const name of names) text += ` ${name}="${escapeAttribute(values.get(name) as string)}"`;
  return md5().update(`${text}/>\n`).digest('hex');
}

/** Whether the address of a connection is the name of the node that its container runs on. */
export function needsHostName(resource: Resource): boolean {
  if (resource.isRemoteConnection) return parameters(resource).get('addr')?.toLowerCase() === '#uname';
  const { configurationCache } = resource.cluster;
  if (configurationCache.parameters.has(resource.xml)) return false;
  // Pacemaker always evaluates the parameters here, which requests a recheck for when their rules change.
  if (resource.xml.elements('instance_attributes').some((block) => block.child('rule'))) parameters(resource);
  return false;
}

/** The name of the assigned or current host of a bundle connection's container. */
export function hostName(connection: Resource): string | undefined {
  if (!needsHostName(connection)) return undefined;
  const container = bundleOf(connection)?.replicas.find(({ remote }) => remote === connection)?.container;
  if (!container) return undefined;
  return (container.assigned ?? whereActive(container).node)?.name;
}

export interface DigestQuery {
  readonly task: string;
  readonly intervalMs: number;
  /** History entry to compare with. */
  readonly operation?: Element | undefined;
  readonly secure?: boolean;
  /** Values that replace parameters. */
  readonly overrides?: ReadonlyMap<string, string>;
}

/** Digests of the parameters that an operation would have now on a node. */
export function calculateDigests(resource: Resource, node: Node, query: DigestQuery): OperationDigest {
  const { cluster } = resource;
  const { task, operation, overrides } = query;
  const overridden = int(overrides?.get('CRM_meta_interval'), undefined);
  const interval = overridden !== undefined && overridden >= 0 ? overridden : query.intervalMs;
  const host = hostName(resource);
  const own = parameters(resource, node);
  const config = findConfig(resource, task, interval);
  const extra = pairsOf(cluster, config?.xml, 'instance_attributes', { node });
  const meta = metaOf(resource, node, task, interval, config);
  const timeout = interval === 0 ? undefined : meta.get('timeout');
  const { parameters: filtered, digest } =
    host === undefined && !overrides && extra.size === 0
      ? cachedDigest(cluster.configurationCache, own, timeout)
      : filterAndDigest(
          merged(host === undefined ? [] : [['addr', host]], overrides ?? [], own, extra),
          interval,
          timeout,
        );
  const restartParameters = restartPart(filtered, operation, cluster.expiredOperations);
  const restart = restartParameters === filtered ? digest : restartParameters && parameterDigest(restartParameters);
  const comparison = interval === 0 && extra.size > 0 ? 'restart' : 'match';
  return new Digests(comparison, filtered, digest, restartParameters, restart, () =>
    query.secure ? securePart(resource, filtered, own, query) : undefined,
  );
}

class Digests implements OperationDigest {
  constructor(
    public comparison: DigestComparison,
    readonly parameters: Pairs,
    readonly all: string,
    readonly restartParameters: Pairs | undefined,
    readonly restart: string | undefined,
    private readonly securePart: () => Pairs | undefined,
  ) {}

  // Computed lazily, because it is needed only when the other digests differ.

  get secureParameters(): Pairs | undefined {
    return this.securePart();
  }

  get secure(): string | undefined {
    const { secureParameters } = this;
    return secureParameters && parameterDigest(secureParameters);
  }
}

/** Merges tables. The first value of a name wins. */
function merged(...tables: Iterable<readonly [string, string]>[]): Map<string, string> {
  const all = new Map<string, string>();
  for (const table of tables) for (const [name, value] of table) if (!all.has(name)) all.set(name, value);
  return all;
}

/** The parameters that a digest covers, and the digest. A recurring operation includes its timeout. */
function filterAndDigest(all: Pairs, interval: number, timeout: string | undefined): AgentParameters {
  const kept = new Map<string, string>();
  for (const [name, value] of all) if (!NON_PARAMETER.test(name)) kept.set(name, value);
  const overridden = all.get(TIMEOUT) ?? timeout;
  if (interval !== 0 && overridden !== undefined) kept.set(TIMEOUT, overridden);
  return { parameters: kept, digest: parameterDigest(kept) };
}

/** A cached `filterAndDigest` for a resource's own parameters. */
function cachedDigest(
  { agentParameters: all }: ConfigurationCache,
  own: Pairs,
  timeout: string | undefined,
): AgentParameters {
  const byTimeout = all.get(own) ?? new Map<string, AgentParameters>();
  all.set(own, byTimeout);
  const key = timeout ?? '';
  const known = byTimeout.get(key) ?? filterAndDigest(own, timeout === undefined ? 0 : 1, timeout);
  byTimeout.set(key, known);
  return known;
}

/** The list begins and ends with a space, which must not select a parameter whose name is empty. */
const parseNameList = (operation: Element, attribute: string): string[] | undefined =>
  operation.get(attribute)?.split(' ').filter(Boolean);

function restartPart(
  all: ReadonlyMap<string, string>,
  operation: Element | undefined,
  expired: ReadonlySet<Element>,
): ReadonlyMap<string, string> | undefined {
  if (!operation || !(operation.has('op-restart-digest') || expired.has(operation))) return undefined;
  const listed = parseNameList(operation, 'op-force-restart');
  return listed ? new Map([...all].filter(([name]) => listed.includes(name))) : all;
}

function securePart(
  resource: Resource,
  all: ReadonlyMap<string, string>,
  own: ReadonlyMap<string, string>,
  { operation, overrides }: DigestQuery,
): Map<string, string> {
  const old = compareVersions(featureSetOf(resource, operation), FULL_SECURE_DIGEST_SINCE) < 0;
  const secret = operation ? parseNameList(operation, 'op-secure-params') : ['passwd', 'password', 'user'];
  const fencing = agentCapabilities(resource.xml.get('class')).fencing;
  const kept = new Map<string, string>();
  for (const [name, value] of old ? [...(overrides ?? []), ...own] : all) {
    // The secure digest has never included the timeout.
    if (name === TIMEOUT || secret?.includes(name) || kept.has(name)) continue;
    if (old && (NON_PARAMETER.test(name) || (fencing && FENCING_PARAMETER.test(name)))) continue;
    kept.set(name, value);
  }
  return kept;
}

/** Parameters of fence devices that the cluster handles itself. */
const FENCING_PARAMETER =
  /^(?:provides|stonith-timeout|pcmk_(?:action_limit|delay_base|delay_max|host_(?:argument|check|list|map)|[^_]*_(?:action|timeout|retries)))$/;

const featureSetOf = ({ cluster }: Resource, operation: Element | undefined): string =>
  operation?.get('crm_feature_set') ?? cluster.cib.get('crm_feature_set') ?? FEATURE_SET;

/** `calculateDigests`, cached by node and operation. */
export function digestsOf(resource: Resource, node: Node, query: DigestQuery): OperationDigest {
  const { cluster, id } = resource;
  const key = `${id}_${query.task}_${query.intervalMs}`;
  const known = cluster.digests.get(node) ?? new Map<string, OperationDigest>();
  cluster.digests.set(node, known);
  const found = known.get(key) ?? calculateDigests(resource, node, query);
  known.set(key, found);
  return found;
}

/** For a user whom ACLs show masked parameters. Without a secure digest, no change can be detected. */
function compareSecureDigests(resource: Resource, node: Node, query: DigestQuery): OperationDigest {
  const digest = calculateDigests(resource, node, { ...query, secure: true });
  const recorded = query.operation?.get('op-secure-digest') ?? WITHHELD_DIGEST;
  digest.comparison = recorded === WITHHELD_DIGEST || recorded === digest.secure ? 'match' : 'restart';
  return digest;
}

/** Compares an operation's recorded digests with those of its current parameters. */
export function compareDigests(resource: Resource, node: Node, operation: Element): OperationDigest {
  const { cluster, id } = resource;
  const task = operation.get('operation') ?? '';
  const intervalMs = Math.max(0, int(operation.get('interval'), 0));
  const recorded = operation.get('op-digest');
  if (recorded === WITHHELD_DIGEST) return compareSecureDigests(resource, node, { task, intervalMs, operation });
  const digest = digestsOf(resource, node, { task, intervalMs, operation, secure: cluster.run.sanitized === true });
  const expired = cluster.expiredOperations.has(operation);
  const restart = expired ? 'calculated-failure-timeout' : operation.get('op-restart-digest');
  const magic = operation.get('transition-magic');
  const version = operation.get('crm_feature_set') ?? '(null)';
  const source = 'rsc_action_digest_cmp';
  if (digest.restart !== undefined && restart !== undefined && digest.restart !== restart) {
    const text = `Parameter change for ${formatInterval(intervalMs)}-interval ${task} of ${id} on ${node.name} requires restart (hash now ${digest.restart ?? '(null)'} vs. ${restart ?? 'missing'} with op feature set ${version} for transition ${magic})`;
    note(cluster, 'info', source, text);
    digest.comparison = 'restart';
  } else if (recorded === undefined) digest.comparison = 'unknown';
  else if (recorded === digest.all) digest.comparison = 'match';
  else {
    const extra = intervalMs === 0 && digest.comparison === 'restart';
    const what = extra
      ? `Parameters containing extra ones to ${intervalMs}ms-interval ${task} action for ${id} on ${node.name} changed`
      : `Parameters to ${intervalMs}ms-interval ${task} action for ${id} on ${node.name} changed`;
    const how = extra ? 'restart' : intervalMs > 0 ? 'reschedule' : 'reload';
    const text = `${what}: hash was ${recorded} vs. now ${digest.all} (${how}:${version}) ${magic}`;
    note(cluster, 'info', source, text);
    if (!extra) digest.comparison = 'mismatch';
  }
  return digest;
}
