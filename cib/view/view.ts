/** The configuration as the cluster reads it. Commands read and write settings through these, never through raw XML. */
export * from './clone-id.js';
export * from './cluster.js';
export * from './constraint.js';
export * from './dependencies.js';
export * from './groups.js';
export * from './operation.js';
export * from './overrides.js';
export * from './resource.js';
export * from './setting.js';
export * from './settings.js';
export * from './write.js';
