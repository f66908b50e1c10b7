import { CLONE_OPTIONS } from '../../cib/options/clone.js';
import type { Option } from '../../cib/options/option.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import type { ResourceView } from './view.js';

/** Those of a primitive that also make sense for all members of a group, clone or bundle. */
const INHERITED_NAMES = [
  ...['priority', 'critical', 'target-role', 'is-managed', 'maintenance'],
  ...['resource-stickiness', 'migration-threshold', 'failure-timeout', 'multiple-active'],
];

/** The meta attributes that a form offers. */
export function metaOptionsOf(kind: ResourceView['kind']): readonly Option[] {
  if (kind === 'primitive') return PRIMITIVE_META.options;
  const inherited = PRIMITIVE_META.options.filter(({ name }) => INHERITED_NAMES.includes(name));
  return kind === 'clone' ? [...CLONE_OPTIONS, ...inherited] : inherited;
}
