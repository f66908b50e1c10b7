/** Elements of a configuration, by what they are. `master` is how old schemas write promotable clones. */
export const RESOURCES: ReadonlySet<string> = new Set(['primitive', 'group', 'clone', 'master', 'bundle']);

/** What has parameters and meta-attributes as a resource has. */
export const RESOURCES_AND_TEMPLATES: ReadonlySet<string> = new Set([...RESOURCES, 'template']);

/** Resources that are made of others. */
export const CONTAINERS: ReadonlySet<string> = new Set(['group', 'clone', 'master', 'bundle']);

/** Resources that can be inside of others. */
export const MEMBERS: ReadonlySet<string> = new Set(['primitive', 'group']);

/** Sets of name and value that a resource can have. */
export const ATTRIBUTE_SETS: ReadonlySet<string> = new Set(['instance_attributes', 'meta_attributes', 'utilization']);
