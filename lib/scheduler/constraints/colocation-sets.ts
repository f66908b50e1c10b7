import { configError, warnOnce } from '../../../cib/cluster/log.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { parseScore } from '../../../cib/number/score.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import type { Element } from '../../../cib/xml/element.js';
import { addColocation } from './add.js';
import { constrained, constraintRole, membersOf } from './lookup.js';

/** Settings shared by all colocations of one constraint. */
export interface ColocationRule {
  readonly cluster: Cluster;
  readonly id: string;
  readonly score: number;
  readonly influence: string | undefined;
}

/** Colocates each member of a sequential set with its predecessor, or anti-colocates it with all earlier members. */
export function colocateMembers(rule: ColocationRule, set: Element): void {
  const { cluster, id } = rule;
  const { id: setId = '' } = set;
  const text = set.get('score');
  const score = text === undefined ? rule.score : parseScore(text, cluster.options.healthScores);
  if (score === undefined) {
    const problem = `Ignoring colocation '${id}' for set '${setId}' because '${text}' is not a valid score`;
    configError(cluster, SOURCE, problem, { code: 'constraint-ignored', word: text });
    return;
  }
  if (score === 0) return;
  const withPrevious = (set.get('ordering') ?? 'group').toLowerCase() === 'group';
  if (!withPrevious) warnOfOrdering(cluster, setId);
  if (booleanValue(set.get('sequential')) === false) return;

  const role = set.get('role');
  const members = membersOf(set);
  let last: Resource | undefined;
  for (const member of members) {
    const resource = constrained(cluster, member);
    if (!resource) {
      configError(cluster, SOURCE, `Ignoring ${member} and later resources in set ${setId}: No such resource`, {
        code: 'constraint-ignored',
        word: member,
      });
      return;
    }
    if (score < 0) {
      for (const other of earlierMembers(cluster, resource, members)) {
        colocate(rule, setId, [resource, other], [role, role], score, hasInfluence(rule, resource));
      }
    } else if (last) {
      const pair = withPrevious ? ([resource, last] as const) : ([last, resource] as const);
      colocate(rule, setId, pair, [role, role], score, hasInfluence(rule, resource));
    }
    last = resource;
  }
}

/** The members before a resource. If the set names it by a child's ID, all members, including itself. */
function earlierMembers(cluster: Cluster, resource: Resource, members: readonly (string | undefined)[]): Resource[] {
  const position = members.indexOf(resource.id);
  const others = position < 0 ? members : members.slice(0, position);
  return others.flatMap((id) => constrained(cluster, id) ?? []);
}

const SOURCE = 'unpack_colocation_set';

function warnOfOrdering(cluster: Cluster, setId: string): void {
  const text = `Support for 'ordering' other than 'group' in resource_set (such as ${setId}) is deprecated and will be removed in a future release`;
  warnOnce(cluster, SOURCE, 'set ordering', text, { word: 'ordering' });
}

/** Colocates two sets. A sequential set is represented by its first member, or by its last if it is the primary. */
export function colocateSets(rule: ColocationRule, first: Element, second: Element): void {
  if (rule.score === 0) return;
  const dependents = endOfSet(rule, first, second, 'first');
  const primaries = dependents && endOfSet(rule, first, second, 'last');
  if (!dependents || !primaries) return;
  const roles = [first.get('role'), second.get('role')] as const;
  for (const dependent of dependents) {
    const influence = hasInfluence(rule, dependent);
    for (const primary of primaries) colocate(rule, rule.id, [dependent, primary], roles, rule.score, influence);
  }
}

/** The members that are colocated with the other set; undefined if the representative member is unknown. */
function endOfSet(
  rule: ColocationRule,
  first: Element,
  second: Element,
  which: 'first' | 'last',
): Resource[] | undefined {
  const { cluster } = rule;
  const set = which === 'first' ? first : second;
  const members = membersOf(set);
  if (booleanValue(set.get('sequential')) !== false) {
    const id = which === 'first' ? members[0] : members[members.length - 1];
    if (id === undefined && which === 'first') return everyMember(rule, first, second, members);
    const resource = constrained(cluster, id);
    if (resource) return [resource];
    const because = `${which} resource ${id} not found`;
    const text = `Ignoring colocation of set ${first.id} with set ${second.id} because ${because}`;
    configError(cluster, 'colocate_rsc_sets', text, { code: 'constraint-ignored', word: id });
    return undefined;
  }
  return everyMember(rule, first, second, members);
}

function everyMember(
  { cluster }: ColocationRule,
  first: Element,
  second: Element,
  members: readonly (string | undefined)[],
): Resource[] {
  const found: Resource[] = [];
  for (const id of members) {
    const resource = constrained(cluster, id);
    if (resource) {
      found.push(resource);
      continue;
    }
    const text = `Ignoring colocation of set ${first.id} resource ${id} with set ${second.id}: No such resource`;
    configError(cluster, 'colocate_rsc_sets', text, { code: 'constraint-ignored', word: id });
  }
  return found;
}

/** Adds an explicit colocation, unless one of its roles is invalid. */
export function colocate(
  { cluster }: ColocationRule,
  id: string,
  [dependent, primary]: readonly [Resource, Resource],
  roles: readonly [string | undefined, string | undefined],
  score: number,
  influence: boolean,
  attribute = '#uname',
): void {
  const [dependentRole, primaryRole] = roles.map((role) => constraintRole(cluster, role));
  if (dependentRole === undefined || primaryRole === undefined) {
    const bad = dependentRole === undefined ? roles[0] : roles[1];
    configError(cluster, 'pcmk__parse_constraint_role', `Ignoring constraint ${id}: Invalid role '${bad}'`, {
      code: 'constraint-ignored',
      word: bad,
    });
    return;
  }
  addColocation({ id, dependent, primary, score, dependentRole, primaryRole, attribute, influence, explicit: true });
}

/** The constraint's `influence`, which defaults to the dependent's `critical` meta-attribute. */
export function hasInfluence({ cluster, id, influence }: ColocationRule, dependent: Resource): boolean {
  if (influence !== undefined) {
    const value = booleanValue(influence);
    if (value !== undefined) return value;
    const text = `Constraint '${id}' has invalid value for influence (using default)`;
    configError(cluster, 'unpack_influence', text, { code: 'setting-ignored', word: influence });
  }
  return dependent.critical;
}
