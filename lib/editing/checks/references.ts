import { replicaCount } from '../../../cib/cluster/kinds/bundle-settings.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import { posixPattern } from '../../../cib/posix/pattern.js';
import { isConstraint, resourcesOf } from '../../../cib/references/constraints.js';
import { namesOf, targetsOf } from '../../../cib/references/names.js';
import { MAX_ERRORS } from '../../../cib/result/error.js';
import { actionsOf, configuredPrimitives, constraintView, resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { nearest } from '../../command/suggest.js';
import type { ConfiguredObject } from '../objects/configured.js';
import type { Workspace } from '../workspace/workspace.js';
import type { FindingCode } from './codes.js';
import { type CheckFinding, didYouMean, finding, findingOn } from './finding.js';
import { resemblance } from './node-names.js';
import type { ObjectScope } from './scope.js';

/** Report references to missing objects, or to objects of the wrong kind. */
export function checkReferences({ id, element }: ConfiguredObject, scope: ObjectScope): CheckFinding[] {
  const { workspace } = scope;
  if (element.name === 'fencing-topology') return checkTopology(scope, id, element);
  if (element.name === 'tag') return checkTag(workspace, id, element);
  if (!isConstraint(element)) return [];
  return [
    ...(element.name === 'rsc_location' ? checkLocation(scope, id, element) : []),
    ...(element.name === 'rsc_order' ? checkPromotion(workspace, id, element) : []),
    ...resourcesOf(element).flatMap((resource) => checkSubject(workspace, id, element, resource)),
  ];
}

/** crmsh refuses this. It works, but the remote node and its resources then stop with every earlier member. */
export function checkGroupedRemotes({ id, element }: ConfiguredObject): CheckFinding[] {
  const members = element.name === 'group' ? resourceView(element).members : [];
  return members
    .filter(({ isRemoteConnection }) => isRemoteConnection)
    .map((member) =>
      onWord(
        id,
        'remote-in-group',
        member.id,
        `the remote connection ${member.id} should not be in a group; use constraints instead`,
      ),
    );
}

const onWord = (id: string, code: FindingCode, word: string, problem: string): CheckFinding => ({
  ...findingOn(id, code, problem),
  word,
});

/** What waits for a promotion that cannot happen never starts. */
function checkPromotion(workspace: Workspace, id: string, order: Element): CheckFinding[] {
  const { primary, dependent } = constraintView(order);
  if (primary.role !== 'promote' || mayBePromoted(workspace, primary.id)) return [];
  const text = `${primary.id} is not promotable, so ${dependent.id} waits for a promotion that never comes`;
  return [{ ...findingOn(id, 'order-not-promotable', text), isIncomplete: true }];
}

export function mayBePromoted(workspace: Workspace, id: string): boolean {
  const element = workspace.findResource(id)?.element;
  if (!element || !RESOURCES.has(element.name)) return true;
  const { top } = resourceView(element);
  return top.isPromotable || top.isBundle;
}

/** The second action of an order defaults to the first, and a set's action applies to all its members. */
export function checkOrderedActions({ id, element }: ConfiguredObject, { workspace }: ObjectScope): CheckFinding[] {
  const order = constraintView(element);
  const steps = order.sets.flatMap(({ members, role }) => members.map((member) => [member, role]));
  steps.unshift([order.dependent.id, actionsOf(order)[1]]);
  return steps.flatMap(([resource = '', action]) => {
    if ((action !== 'promote' && action !== 'demote') || mayBePromoted(workspace, resource)) return [];
    const meant = action === 'promote' ? 'start' : 'stop';
    const problem = `${resource} is not promotable, so its ${meant} is not ordered: write ${resource}:${meant}`;
    return { ...onWord(id, 'order-not-promotable', resource, problem), isIncomplete: true };
  });
}

const missing = (id: string, noun: string, name: string, known: readonly string[]): CheckFinding => ({
  ...onWord(id, 'reference-missing', name, `${noun} ${name} does not exist`),
  level: 'warning',
  ...didYouMean(nearest(name, known)),
  isIncomplete: true,
});

const idsIn = ({ objects }: Workspace): string[] => objects.map(({ id }) => id);

/** A tag may refer to any kind of object. */
function checkTag(workspace: Workspace, id: string, tag: Element): CheckFinding[] {
  const names = tag.elements('obj_ref').flatMap(({ id: name = '' }) => (workspace.find(name) ? [] : name));
  const known = names.length > 0 ? idsIn(workspace) : [];
  const listed = names.slice(0, MAX_ERRORS).map((name) => missing(id, 'object', name, known));
  const more = finding('reference-missing', `${id} refers to ${names.length - MAX_ERRORS} more missing objects`);
  return names.length > MAX_ERRORS ? [...listed, { ...more, level: 'warning', isIncomplete: true }] : listed;
}

/** Each replica of a bundle with a primitive is a node, named `BUNDLE-NUMBER`. */
function isBundleNode(workspace: Workspace, name: string): boolean {
  const [, id = '', number] = /^(.+)-(0|[1-9]\d*)$/.exec(name) ?? [];
  const bundle = workspace.findResource(id)?.element;
  const engine = bundle?.child('primitive') && (bundle.child('docker') ?? bundle.child('podman'));
  return engine !== undefined && Number(number) < replicaCount(engine);
}

function checkLocation(scope: ObjectScope, id: string, location: Element): CheckFinding[] {
  const { workspace } = scope;
  const isBan = location.some((part) => part.get('score')?.startsWith('-') === true);
  const findings: CheckFinding[] = [];
  const checkNode = (node: string | undefined) => {
    if (!node || workspace.isNode(node) || isBundleNode(workspace, node)) return;
    const level = isBan && resemblance(node, scope)?.isTypo ? 'error' : 'warning';
    findings.push({ ...missing(id, 'referenced node', node, workspace.allNodes), code: 'node-unknown', level });
  };
  checkNode(location.get('node'));
  const pattern = location.get('rsc-pattern');
  if (pattern && !posixPattern(pattern.replace(/^!/, ''))) {
    findings.push(onWord(id, 'pattern-invalid', pattern, `'${pattern}' is not a valid regular expression`));
  }
  for (const rule of location.elements('rule')) {
    for (const expression of rule.elements('expression')) {
      for (const node of namesOf(expression, 'node')) checkNode(node);
    }
  }
  return findings;
}

const CONTAINERS = new Set(['clone', 'master', 'bundle']);

function checkSubject(workspace: Workspace, id: string, constraint: Element, resource: string): CheckFinding[] {
  const parent = workspace.findResource(resource)?.element.parent?.name ?? '';
  if (!workspace.findResource(resource)) return [missing(id, 'resource', resource, idsIn(workspace))];
  if (parent === 'group' && constraint.name === 'rsc_colocation') {
    return [
      onWord(
        id,
        'constraint-on-member',
        resource,
        `resource ${resource} is grouped, constraints should apply to the group`,
      ),
    ];
  }
  return CONTAINERS.has(parent)
    ? [onWord(id, 'constraint-on-member', resource, `resource ${resource} ambiguous, apply constraints to container`)]
    : [];
}

function checkTopology({ workspace, settings }: ObjectScope, id: string, topology: Element): CheckFinding[] {
  const levels = topology.elements('fencing-level');
  const targets = levels.flatMap((level) => level.get('target') ?? []);
  const devices = levels.flatMap(targetsOf);
  const isDeployed = (device: string): boolean =>
    settings.deployed !== undefined && configuredPrimitives(settings.deployed).some((each) => each.id === device);
  return [
    ...targets
      .filter((target) => !workspace.isNode(target))
      .map((target) => onWord(id, 'node-unknown', target, `target ${target} not a node`)),
    ...devices.flatMap((device) => {
      const found = workspace.findResource(device)?.element;
      // `apply` refuses to delete a device that a level names.
      const level = !found && isDeployed(device) ? 'error' : 'warning';
      if (!found) return [{ ...missing(id, 'resource', device, idsIn(workspace)), level } as const];
      const fences = found.name === 'primitive' && resourceView(found).isFenceDevice;
      return fences ? [] : [onWord(id, 'level-device-invalid', device, `${device} not a stonith resource`)];
    }),
  ];
}
