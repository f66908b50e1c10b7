import { configError, configWarning, note } from '../../../cib/cluster/log.js';
import { candidate } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { findNode } from '../../../cib/cluster/nodes.js';
import { parseScore } from '../../../cib/number/score.js';
import { posixPattern } from '../../../cib/posix/pattern.js';
import type { Element } from '../../../cib/xml/element.js';
import { addLocation } from './add.js';
import { addLocationRule } from './location-rule.js';
import { constrained, locationRole, membersOf } from './lookup.js';
import { expandTags, setsOf } from './sets.js';

/** Values from a resource set or a pattern match that supplement an `rsc_location`. */
interface LocationOverrides {
  readonly role?: string | undefined;
  readonly score?: string | undefined;
  readonly submatches?: readonly (string | undefined)[];
}

/** Unpacks an `rsc_location` for a resource, a pattern or resource sets. */
export function unpackLocation(cluster: Cluster, constraint: Element): void {
  const expanded = expandTags(cluster, constraint, [{ attribute: 'rsc', moved: ['role', 'role'] }], false);
  if (!expanded) return;
  let hasSets = false;
  for (const set of setsOf(cluster, expanded)) {
    hasSets = true;
    if (!set || !unpackSet(cluster, expanded, set)) return;
  }
  if (hasSets) return;
  const id = constraint.get('rsc');
  if (id !== undefined) unpackOne(cluster, constraint, constrained(cluster, id));
  const pattern = constraint.get('rsc-pattern');
  if (pattern !== undefined) unpackPattern(cluster, constraint, pattern);
}

function unpackSet(cluster: Cluster, constraint: Element, set: Element): boolean {
  if (set.id === undefined) {
    configError(cluster, 'unpack_location_set', `Ignoring resource_set without id in constraint '${constraint.id}'`, {
      code: 'constraint-ignored',
    });
    return false;
  }
  const overrides = { role: set.get('role'), score: set.get('score') };
  for (const id of membersOf(set)) {
    const resource = constrained(cluster, id);
    if (!resource) {
      configError(cluster, 'unpack_location_set', `${set.id}: No resource found for ${id}`, {
        code: 'constraint-ignored',
        word: id,
      });
      return false;
    }
    unpackOne(cluster, constraint, resource, overrides);
  }
  return true;
}

function unpackPattern(cluster: Cluster, constraint: Element, pattern: string): void {
  const invert = pattern.startsWith('!');
  const regex = posixPattern(invert ? pattern.slice(1) : pattern);
  if (!regex) {
    const text = `Ignoring constraint '${constraint.id}' because rsc-pattern has invalid value '${invert ? pattern.slice(1) : pattern}'`;
    configError(cluster, 'unpack_simple_location', text, { code: 'constraint-ignored', word: pattern });
    return;
  }
  for (const resource of cluster.resources) {
    const submatches = regex.exec(resource.id);
    if (invert && !submatches) unpackOne(cluster, constraint, resource);
    else if (!invert && submatches) unpackOne(cluster, constraint, resource, { submatches });
  }
}

function unpackOne(
  cluster: Cluster,
  constraint: Element,
  resource: Resource | undefined,
  overrides: LocationOverrides = {},
): void {
  const { id = '' } = constraint;
  if (!resource) {
    const text = `Ignoring constraint '${id}' because resource '${constraint.get('rsc')}' does not exist`;
    configWarning(cluster, SOURCE, text, { code: 'constraint-ignored', word: constraint.get('rsc') });
    return;
  }
  const name = constraint.get('node');
  const score = overrides.score ?? constraint.get('score');
  if (name === undefined || score === undefined) {
    // Before schema 4.0 a constraint can have several rules, and the fencer does not upgrade the CIB.
    for (const rule of constraint.elements('rule')) addLocationRule(resource, constraint, rule, overrides.submatches);
    return;
  }
  const node = findNode(cluster, name);
  if (!node) {
    note(cluster, 'info', SOURCE, `Ignoring location constraint ${id} because '${name}' is not a known node`);
    return;
  }
  const parsed = parseScore(score, cluster.options.healthScores);
  if (parsed === undefined) {
    configError(cluster, SOURCE, `Ignoring location constraint ${id} because '${score}' is not a valid score`, {
      code: 'constraint-ignored',
      word: score,
    });
    return;
  }
  const roleText = overrides.role ?? constraint.get('role');
  const role = locationRole(cluster, roleText);
  if (role === undefined) {
    configError(cluster, SOURCE, `Ignoring location constraint ${id} because '${roleText}' is not a valid role`, {
      code: 'constraint-ignored',
      word: roleText,
    });
    return;
  }
  addLocation(id, resource, [candidate(node, parsed)], role, constraint.get('resource-discovery'));
}

const SOURCE = 'unpack_rsc_location';
