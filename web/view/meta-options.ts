import { CLONE_OPTIONS } from '../../cib/options/clone.js';
import type { Option } from '../../cib/options/option.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import type { ResourceView } from './view.js';

/** Those of a primitive that also make sense for all members of a group, clone or bundle. */
const INHERITED_NAMES = [
  'priority',
  'critical',
  'target-role',
  'is-managed',
  'maintenance',
  'resource-stickiness',
  'migration-threshold',
  'failure-timeout',
  'multiple-active',
];

const INHERITED = PRIMITIVE_META.options.filter(({ name }) => INHERITED_NAMES.includes(name));

const OFFERED: Readonly<Record<ResourceView['kind'], readonly Option[]>> = {
  primitive: PRIMITIVE_META.options,
  group: INHERITED,
  clone: [...CLONE_OPTIONS, ...INHERITED],
  bundle: INHERITED,
};

/** The meta attributes that a form offers. */
export const metaOptionsOf = (kind: ResourceView['kind']): readonly Option[] => OFFERED[kind];
