/**
 * The DC's record of an unfinished live migration, in a cluster that may fence from a disk. It is a child of the
 * status section with the resource's id, a `source` (node id) and a `target` (node name).
 */
export const MIGRATION = 'migration';

/**
 * The record has this attribute while the histories show whether the migration has ended. The DC removes it when a
 * fencing erases the history of an unfinished migration.
 */
export const TRACKED = 'tracked';

/** The meta-attribute of a migration's actions by which the scheduler requests the record. */
export const RECORD_MIGRATION = 'record_migration';
