/**
 * Decides without a simulation whether the loss of a node can leave a part of the configuration with an outage, and
 * whether that can depend on ties between nodes. Only what is listed here counts as understood.
 */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import {
  isClone,
  isGroup,
  isPrimitive,
  outermost,
  primitivesIn,
  printableId,
  withAncestors,
  within,
} from '../../../cib/cluster/model/relations.js';
import type { Clone, Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { type Part, readsResourceState } from '../../../cib/cluster/parts.js';
import { INFINITY_SCORE, parseScore } from '../../../cib/number/score.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Assignment } from '../../player/loads.js';

/**
 * `safe`: whichever node is lost and fenced, the same services run afterwards. `indifferent`: some may not, but
 * whichever node wins a tie. `sensitive`: that can decide.
 */
export type Risk = 'safe' | 'indifferent' | 'sensitive';

const words = (text: string): ReadonlySet<string> => new Set(text.split(' '));

/** The model's `meta` also has a resource's XML attributes. */
const KNOWN_META = words(
  'id class provider type template description target-role resource-stickiness priority migration-threshold failure-timeout ' +
    'allow-migrate is-managed maintenance multiple-active requires provides interleave notify ordered globally-unique ' +
    'clone clone-max clone-node-max promotable promoted-max promoted-node-max master-max master-node-max',
);

/** The attributes of the constraints other than locations, which the scores sum up. */
const KNOWN_ATTRIBUTES: Readonly<Record<string, ReadonlySet<string>>> = {
  rsc_colocation: words('id rsc with-rsc with-rsc-role score'),
  rsc_order: words('id first then first-action then-action kind score'),
  resource_set: words('id'),
  resource_ref: words('id'),
};

function isUnknownInConstraint(element: Element): boolean {
  const known = KNOWN_ATTRIBUTES[element.name];
  if (!known || element.flat.some((text, at) => at % 2 === 0 && !known.has(text))) return true;
  const actions = [element.get('first-action'), element.get('then-action')];
  // Without `then-action`, it is the same as `first-action`.
  return !['start', 'promote'].includes(actions[0] ?? 'start') || (actions[1] ?? actions[0] ?? 'start') !== 'start';
}

const isUnderstood = (object: Element): boolean =>
  !object.some(readsResourceState) &&
  (!object.name.startsWith('rsc_') ||
    ['rsc_location', 'rsc_defaults'].includes(object.name) ||
    !object.some(isUnknownInConstraint));

/** It is managed and healthy, and has no setting that ties it to a node or a role otherwise than by its scores. */
function isOrdinary(resource: Resource): boolean {
  const { meta, managed, failed, blocked, removed, lockNode, locations, tickets } = resource;
  if (!managed || failed || blocked || removed || lockNode || tickets.length > 0) return false;
  for (const name of meta.keys()) if (!KNOWN_META.has(name)) return false;
  if (locations.some(({ role }) => role !== Role.unknown)) return false;
  if (isClone(resource)) return !resource.unique && resource.cloneNodeMax === 1 && resource.promotedMax <= 1;
  return isGroup(resource) || (isPrimitive(resource) && resource.agent.type !== 'attribute');
}

const isUsable = ({ online, standby, maintenance }: Node): boolean => online && !standby && !maintenance;

/** Whether the nodes are in states that the scores express. */
export const hasPlainNodes = ({ nodes, enableUnfencing, options }: Cluster): boolean =>
  !enableUnfencing &&
  !options.stopAll &&
  !options.shutdownLock &&
  nodes.every(({ unclean, pending, shutdown, online }) => !unclean && !pending && !(shutdown && online));

/** The usable nodes on which all of a service may run. Undefined if its members differ, or a score only discourages. */
function allowedNodes(service: Resource, { scores }: Assignment): Node[] | undefined {
  const all = [...within(service)];
  const [first = service] = primitivesIn([service]);
  const leaders = [...withAncestors(first)];
  const allowed: Node[] = [];
  for (const [at, node] of service.cluster.nodes.entries()) {
    const scoreOf = (each: Resource): number => scores.get(each)?.[at] ?? -INFINITY_SCORE;
    if (!isUsable(node) || leaders.some((each) => scoreOf(each) <= -INFINITY_SCORE)) continue;
    if (all.some((each) => scoreOf(each) < 0)) return undefined;
    allowed.push(node);
  }
  return allowed;
}

/** A clone that runs on every usable node chooses none. */
function isEverywhere(service: Resource): boolean {
  if (!isClone(service) || service.promotable) return false;
  const running = service.children.filter((each) =>
    primitivesIn([each]).every(({ activeNodes }) => activeNodes.length > 0),
  );
  const hosts = new Set(running.flatMap((each) => primitivesIn([each])[0]?.activeNodes ?? []));
  return service.cluster.nodes.every((node) => !isUsable(node) || hosts.has(node));
}

const scoreOn = (instance: Resource, { attributes }: Node): number | undefined => {
  const text = attributes.get(`master-${printableId(instance)}`);
  return text === undefined ? undefined : parseScore(text, instance.cluster.options.healthScores);
};

/** @returns undefined if a score could outlast its instance, or is that of a group */
function promotableCopies({ children, cluster }: Clone): number | undefined {
  const [instance] = children;
  if (!instance || isGroup(instance)) return undefined;
  const hosts = children.flatMap(({ activeNodes }) => activeNodes);
  if (cluster.nodes.some((node) => isUsable(node) && !hosts.includes(node) && scoreOn(instance, node) !== undefined))
    return undefined;
  return hosts.filter((node) => (scoreOn(instance, node) ?? 0) > 0).length;
}

/**
 * Whether each service follows at most one other, which may run on the same nodes. Then each choice of a node suits
 * all services that depend on it.
 * @param choosing the services that choose their nodes
 */
function followsOneChoice(choosing: ReadonlyMap<Resource, readonly Node[]>, services: readonly Resource[]): boolean {
  const hasClone = [...choosing.keys()].some(isClone);
  const leaders = new Map<Resource, Resource>();
  const colocations = services.flatMap((service) =>
    [...within(service)].flatMap(({ thisWithColocations }) => thisWithColocations),
  );
  for (const { explicit, score, primaryRole, ...ends } of colocations) {
    if (!explicit) continue;
    const dependent = outermost(ends.dependent);
    const primary = outermost(ends.primary);
    if (score <= -INFINITY_SCORE || primaryRole === Role.unpromoted) return false;
    // The scheduler ignores a preference that would leave a resource no node, unless that is an instance.
    if (score < INFINITY_SCORE) {
      if (hasClone || isClone(dependent) || isClone(primary)) return false;
      continue;
    }
    const nodes = choosing.get(primary);
    if (!nodes) continue;
    const own = choosing.get(dependent);
    if (leaders.has(dependent) || own?.length !== nodes.length || own.some((node, at) => node !== nodes[at]))
      return false;
    for (let above: Resource | undefined = primary; above; above = leaders.get(above))
      if (above === dependent) return false;
    leaders.set(dependent, primary);
  }
  return true;
}

/** @param services the top-level resources of the part, in the assignment's cluster */
export function riskOf(part: Part, services: readonly Resource[], assignment: Assignment): Risk {
  if (!part.every(isUnderstood) || !services.every((service) => [...within(service)].every(isOrdinary)))
    return 'sensitive';
  const choosing = new Map<Resource, readonly Node[]>();
  let isSafe = true;
  for (const service of services) {
    const allowed = allowedNodes(service, assignment);
    const copies = isClone(service) && service.promotable ? promotableCopies(service) : Infinity;
    if (!allowed || copies === undefined) return 'sensitive';
    if (!isEverywhere(service)) choosing.set(service, allowed);
    // The loss of one node can take its remote nodes with it.
    const isRemote = primitivesIn([service]).some(({ activeNodes }) =>
      activeNodes.some(({ kind }) => kind !== 'cluster'),
    );
    isSafe &&= !isRemote && copies >= 2 && allowed.filter(({ kind }) => kind === 'cluster').length >= 2;
  }
  // An interleaved ordering would tie the choices of two clones together.
  if ([...choosing.keys()].filter(isClone).length > 1 || !followsOneChoice(choosing, services)) return 'sensitive';
  return isSafe ? 'safe' : 'indifferent';
}
