import type { SchemaFinding } from '../schema/finding.js';
import type { Element } from '../xml/element.js';

/**
 * An entry in the upgrade log. `report.ts` formats it for each kind of tool.
 *
 * - `progress`: a log line of the driver.
 * - `change`: a change that a transform made to the configuration.
 * - `invalid`: a validation error. It is `logged` instead of printed if its schema was first tried silently.
 * - `rejected`: the invalid result of a transform.
 * - `finding`: a warning about the whole configuration.
 * - `notice`: such a warning that is only printed, never logged.
 */
export type UpgradeStep =
  | { readonly kind: 'progress'; readonly level: Level; readonly text: string; readonly origin: Origin }
  | { readonly kind: 'change'; readonly level: Level; readonly text: string; readonly label: Label }
  | { readonly kind: 'invalid'; readonly level: 'error'; readonly finding: SchemaFinding; readonly logged: boolean }
  | { readonly kind: 'rejected'; readonly level: 'debug'; readonly root: Element }
  | { readonly kind: 'finding' | 'notice'; readonly level: 'warning'; readonly text: string };

export type Level = 'error' | 'warning' | 'info' | 'debug';
export type Origin = 'pcmk__update_schema' | 'apply_upgrade' | 'pcmk__update_configured_schema';
/** The prefix of a printed change. */
export type Label = 'WARNING: ' | 'INFO: ' | 'DEBUG: ' | '';

/** Reports a change that a transform makes. */
export type ReportChange = (level: 'warning' | 'info' | 'debug' | 'unlabelled', text: string) => void;

const LABELS = { warning: 'WARNING: ', info: 'INFO: ', debug: 'DEBUG: ' } as const;

/** A `ReportChange` that adds to a log. Unlabelled changes count as warnings. */
export function changeReporter(log: UpgradeStep[]): ReportChange {
  return (level, text) =>
    log.push(
      level === 'unlabelled'
        ? { kind: 'change', level: 'warning', text, label: '' }
        : { kind: 'change', level, text, label: LABELS[level] },
    );
}
