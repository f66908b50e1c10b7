import { CLONE_OPTIONS } from '../../../cib/options/clone.js';
import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import type { Element } from '../../../cib/xml/element.js';
import { isNearMiss, nearest } from '../../command/suggest.js';
import type { ConfiguredObject } from '../objects/configured.js';
import { isInterval } from '../objects/interval.js';
import { type CheckFinding, didYouMean, findingOn, type Hint } from './finding.js';
import { isRefused, replacementOf } from './retired.js';

const OPTIONS = new Set([
  ...CLUSTER_OPTIONS.options.flatMap(({ name, alias }) => [name, alias ?? name]),
  'dc-version',
  'cluster-infrastructure',
  'last-lrm-refresh',
  'cluster-name',
  // The record of `crm cluster migrate` or `upgrade`.
  'migration',
]);
const RESOURCE_META = [
  ...PRIMITIVE_META.options.flatMap(({ name, alias }) => [name, alias ?? name]),
  'description',
  'interval-origin',
  'provides',
  'requires',
  'restart-type',
  'container-attribute-target',
  'remote-node',
  'remote-port',
  'remote-addr',
  'remote-connect-timeout',
  'remote-allow-migrate',
];
export const CLONE_META = [
  ...CLONE_OPTIONS.flatMap(({ name, alias }) => (alias ? [name, alias] : name)),
  'clone-state',
];
const META: Readonly<Record<string, ReadonlySet<string>>> = {
  primitive: new Set(RESOURCE_META),
  template: new Set(RESOURCE_META),
  group: new Set([...RESOURCE_META, 'ordered', 'collocated', 'container']),
  clone: new Set([...RESOURCE_META, ...CLONE_META]),
  master: new Set([...RESOURCE_META, ...CLONE_META]),
  bundle: new Set([...RESOURCE_META, 'notify', 'ordered', 'interleave']),
};
/** Other property sets hold the state of resource agents. */
const MAIN_SET = 'cib-bootstrap-options';

/** Report unknown cluster options and meta-attributes. */
export function checkNames({ id, element }: ConfiguredObject): CheckFinding[] {
  if (element.name === 'cluster_property_set') return id === MAIN_SET ? checkUnknownNames(id, element, OPTIONS) : [];
  const known = META[element.name];
  return known ? element.elements('meta_attributes').flatMap((set) => checkUnknownNames(id, set, known)) : [];
}

/** The meta-attribute of any kind of resource that an unknown name could be a typo of. */
export function intendedMeta(name: string): string | undefined {
  const known = [...RESOURCE_META, ...CLONE_META];
  return Object.values(META).some((names) => names.has(name)) ? undefined : nearest(name, known);
}

export const DURATIONS = ['interval', 'timeout', 'start-delay'];

/** Report invalid durations in operations. The cluster would use defaults instead. */
export function checkDurations({ id, element }: ConfiguredObject): CheckFinding[] {
  const operations = element.child('operations')?.elements('op') ?? [];
  return operations.flatMap((op) =>
    DURATIONS.flatMap((name) => {
      const value = op.get(name);
      if (value === undefined || isInterval(value)) return [];
      const text = `${name} of ${op.get('name')} is not a valid duration: ${value}`;
      return [
        {
          ...findingOn(id, 'duration-invalid', text),
          word: value,
          after: [op.get('name'), name],
          hint: 'expected a time such as 30s, 5min or 1h',
        },
      ];
    }),
  );
}

const checkUnknownNames = (id: string, set: Element, known: ReadonlySet<string>): CheckFinding[] =>
  set.elements('nvpair').flatMap((pair) => {
    const name = pair.get('name');
    // Schema validation already reports the names that the schema rejects.
    if (name === undefined || known.has(name) || isRefused(pair)) return [];
    const hint = hintFor(pair, name, known);
    const found = { ...unknownName(id, `unknown attribute '${name}'`, name, hint), after: ['meta'] };
    const isMeta = known === OPTIONS && PRIMITIVE_META.options.some((each) => each.name === name);
    return isMeta ? { ...found, level: 'error' } : found;
  });

/** Agents and scripts may read any name, so only a near miss is an error. */
export function unknownName(
  subject: string,
  problem: string,
  word: string,
  hint: Hint,
): CheckFinding & { word: string } {
  const found = { ...findingOn(subject, 'attribute-unknown', problem), word, ...hint };
  return hint.replacement !== undefined && isNearMiss(word, hint.replacement) ? { ...found, level: 'error' } : found;
}

function hintFor(pair: Element, name: string, known: ReadonlySet<string>): Hint {
  const replacement = replacementOf(pair);
  if (replacement) return { hint: `it is retired; ${replacement}` };
  if (known !== OPTIONS && CLONE_META.includes(name)) return { hint: 'only a clone has it' };
  if (known === OPTIONS && RESOURCE_META.includes(name))
    return { hint: 'it is a meta attribute: set it in `rsc_defaults`' };
  return didYouMean(nearest(name, [...known]));
}
