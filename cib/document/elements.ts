/** Element names by category. Older schemas use `master` for promotable clones. */
export const RESOURCES: ReadonlySet<string> = new Set(['primitive', 'group', 'clone', 'master', 'bundle']);

/** Elements with resource parameters and meta-attributes. */
export const RESOURCES_AND_TEMPLATES: ReadonlySet<string> = new Set([...RESOURCES, 'template']);

/** Resources that contain others. */
export const CONTAINERS: ReadonlySet<string> = new Set(['group', 'clone', 'master', 'bundle']);

/** Resources that can be inside of others. */
export const MEMBERS: ReadonlySet<string> = new Set(['primitive', 'group']);

/** The name-value sets of a resource. */
export const ATTRIBUTE_SETS: ReadonlySet<string> = new Set(['instance_attributes', 'meta_attributes', 'utilization']);
