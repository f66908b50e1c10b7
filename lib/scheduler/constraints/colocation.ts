import { configError, configWarning } from '../../../cib/cluster/log.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { parseScore } from '../../../cib/number/score.js';
import { booleanValue } from '../../../cib/options/boolean.js';
import type { Element } from '../../../cib/xml/element.js';
import { type ColocationRule, colocate, colocateMembers, colocateSets, hasInfluence } from './colocation-sets.js';
import { constrained } from './lookup.js';
import { expandTags, remainingSetsOf, setsOf } from './sets.js';

/** Unpacks an `rsc_colocation` between two resources or between resource sets. */
export function unpackColocation(cluster: Cluster, constraint: Element): void {
  const { id = '' } = constraint;
  if (id === '') {
    configError(cluster, 'pcmk__unpack_colocation', 'Ignoring rsc_colocation without id', {
      code: 'constraint-ignored',
    });
    return;
  }
  const places = [
    { attribute: 'rsc', moved: ['rsc-role', 'role'] },
    { attribute: 'with-rsc', moved: ['with-rsc-role', 'role'] },
  ] as const;
  const expanded = expandTags(cluster, constraint, places, true);
  if (!expanded) return;
  const text = expanded.get('score');
  const score = text === undefined ? 0 : parseScore(text, cluster.options.healthScores);
  if (score === undefined) {
    const problem = `Ignoring colocation ${id} because '${text}' is not a valid score`;
    configError(cluster, 'pcmk__unpack_colocation', problem, { code: 'constraint-ignored', word: text });
    return;
  }
  const rule = { cluster, id, score, influence: expanded.get('influence') };
  let last: Element | undefined;
  for (const set of (score < 0 ? setsOf : remainingSetsOf)(cluster, expanded)) {
    if (!set) return;
    if (!set.id) {
      configError(cluster, 'pcmk__unpack_colocation', 'Ignoring resource_set without id', {
        code: 'constraint-ignored',
      });
      continue;
    }
    colocateMembers(rule, set);
    if (last) colocateSets(rule, last, set);
    last = set;
  }
  if (!expanded.child('resource_set')) unpackPair(rule, constraint);
}

function unpackPair(rule: ColocationRule, constraint: Element): void {
  const { cluster, id } = rule;
  const dependent = constrained(cluster, constraint.get('rsc'));
  const primary = constrained(cluster, constraint.get('with-rsc'));
  if (!dependent || !primary) {
    const missing = constraint.get(dependent ? 'with-rsc' : 'rsc');
    const text = `Ignoring constraint '${id}' because resource '${missing}' does not exist`;
    configError(cluster, 'unpack_simple_colocation', text, { code: 'constraint-ignored', word: missing });
    return;
  }
  if (rule.score > 0 && (dependent.leaving || primary.leaving)) return;
  if (booleanValue(constraint.get('symmetrical')) === true) {
    const text = "The colocation constraint 'symmetrical' attribute has been removed";
    configWarning(cluster, 'unpack_simple_colocation', text, { code: 'setting-ignored', word: 'symmetrical' });
  }
  const roles = [constraint.get('rsc-role'), constraint.get('with-rsc-role')] as const;
  const influence = hasInfluence(rule, dependent);
  colocate(rule, id, [dependent, primary], roles, rule.score, influence, constraint.get('node-attribute'));
}
