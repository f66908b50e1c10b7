import { noteNextChange, ruleContext } from '../../../cib/cluster/context.js';
import { configError, note } from '../../../cib/cluster/log.js';
import { parameters } from '../../../cib/cluster/meta.js';
import { candidate } from '../../../cib/cluster/model/candidates.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Candidate, Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Role } from '../../../cib/cluster/model/role.js';
import { parseScore } from '../../../cib/number/score.js';
import { resolveReference } from '../../../cib/rules/reference.js';
import { evaluateRule } from '../../../cib/rules/rule.js';
import { passes } from '../../../cib/rules/status.js';
import { replaceSubmatches } from '../../../cib/rules/submatch.js';
import type { Element } from '../../../cib/xml/element.js';
import { nodeAttribute } from '../assignment/attribute.js';
import { addLocation } from './add.js';
import { locationRole } from './lookup.js';

type Submatches = readonly (string | undefined)[] | undefined;

/** Gives each node that matches a location rule its `score` or `score-attribute`. */
export function addLocationRule(
  resource: Resource,
  constraint: Element,
  element: Element,
  submatches: Submatches,
): void {
  const { cluster } = resource;
  const rule = resolveReference(element, ruleContext(cluster));
  if (!rule) return;
  const role = locationRole(cluster, rule.get('role'));
  const fault = errorOf(rule, role);
  if (fault !== undefined || role === undefined || rule.id === undefined) {
    const text = `Ignoring location constraint '${constraint.id}' because ${fault}`;
    configError(cluster, 'generate_location_rule', text, { code: 'constraint-ignored' });
    return;
  }
  const attribute = rule.get('score-attribute');
  const fixed = attribute === undefined ? fixedScore(resource, rule) : 0;
  if (fixed === undefined) return;
  const named = attribute === undefined ? undefined : replaceSubmatches(attribute, submatches);

  const nodes: Candidate[] = [];
  if (named === undefined) {
    for (const node of nodesThatPass(resource, rule, submatches)) nodes.push(candidate(node, fixed));
  } else {
    for (const node of cluster.nodes) {
      if (!matchesRule(resource, node, rule, submatches)) continue;
      const score = scoreFromAttribute(constraint.id ?? '', named, node, resource);
      if (score !== undefined) nodes.push(candidate(node, score));
    }
  }
  // Reversed to match Pacemaker's list order.
  addLocation(rule.id, resource, nodes.reverse(), role, constraint.get('resource-discovery'), constraint.id);
}

function errorOf(rule: Element, role: Role | undefined): string | undefined {
  if (rule.id === undefined) return 'its rule has no id';
  if (role === undefined) return `rule '${rule.id}' has invalid role '${rule.get('role')}'`;
  const operator = rule.get('boolean-op') ?? 'and';
  return /^(?:and|or)$/i.test(operator) ? undefined : `rule '${rule.id}' has invalid boolean-op '${operator}'`;
}

/** Matching nodes, cached by rule content: many resources often have identical rules. */
const passed = new WeakMap<Cluster, Map<string, readonly Node[]>>();

function nodesThatPass(resource: Resource, rule: Element, submatches: Submatches): readonly Node[] {
  const { cluster } = resource;
  const key = submatches ? undefined : cacheKeyOf(rule);
  const known = passed.get(cluster) ?? new Map<string, readonly Node[]>();
  passed.set(cluster, known);
  const found = key === undefined ? undefined : known.get(key);
  if (found) return found;
  const lines = cluster.log.length;
  const nodes = cluster.nodes.filter((node) => matchesRule(resource, node, rule, submatches));
  // Results that log a message are not cached, because each constraint must log it.
  if (key !== undefined && cluster.log.length === lines) known.set(key, nodes);
  return nodes;
}

/** A cache key for a rule that only compares node attributes with literals; otherwise undefined. */
function cacheKeyOf(rule: Element): string | undefined {
  let key = rule.get('boolean-op') ?? '';
  for (const child of rule.children) {
    if (child.kind !== 'element') continue;
    if (child.name !== 'expression' || child.has('id-ref') || child.has('value-source')) return undefined;
    const { flat } = child;
    for (let i = 0; i < flat.length; i += 2) key += flat[i] === 'id' ? '\n' : ` ${flat[i]}="${flat[i + 1]}"`;
  }
  return key;
}

function matchesRule(resource: Resource, node: Node, rule: Element, submatches: Submatches): boolean {
  const { cluster, meta } = resource;
  // Evaluated lazily: few rules use parameters, which can differ by node.
  const criteria = { node, meta, parameters: () => parameters(resource, node), submatches };
  const { status, nextChange } = evaluateRule(rule, ruleContext(cluster, criteria));
  noteNextChange(cluster, nextChange);
  return passes(status);
}

function fixedScore({ cluster }: Resource, rule: Element): number | undefined {
  const text = rule.get('score');
  const ignoring = `Ignoring location constraint rule ${rule.id} because`;
  if (text === undefined) {
    configError(cluster, 'score_from_rule', `${ignoring} neither score nor score-attribute was specified`, {
      code: 'constraint-ignored',
    });
    return undefined;
  }
  const score = parseScore(text, cluster.options.healthScores);
  if (score === undefined) {
    const problem = `'${text}' is not a valid score: Bad input value provided`;
    configError(cluster, 'score_from_rule', `${ignoring} ${problem}`, { code: 'constraint-ignored' });
  }
  return score;
}

function scoreFromAttribute(constraint: string, name: string, node: Node, resource: Resource): number | undefined {
  const { cluster } = resource;
  const text = nodeAttribute(node, name, resource.meta.get('container-attribute-target'), 'current');
  if (text === undefined || text === '') {
    const because = `it has no node attribute ${name}`;
    note(
      cluster,
      'info',
      SOURCE,
      `Ignoring location ${constraint} for ${resource.id} on ${node.name} because ${because}`,
    );
    return undefined;
  }
  const score = parseScore(text, cluster.options.healthScores);
  if (score === undefined) {
    const because = `node attribute ${name} value '${text}' is not a valid score: Bad input value provided`;
    note(cluster, 'warning', SOURCE, `Ignoring location ${constraint} for node ${node.name} because ${because}`);
  }
  return score;
}

const SOURCE = 'score_from_attr';
