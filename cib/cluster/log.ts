import type { Cluster } from './model/cluster.js';
import type { Finding, LogEntry } from './model/finding.js';

/** The part of `Cluster` that logging needs. It is available before the options are unpacked. */
export type ClusterLog = Pick<Cluster, 'log' | 'findings' | 'warned'>;

export function note(logger: ClusterLog, level: LogEntry['level'], source: string, text: string): void {
  logger.log.push({ level, source, text });
}

/** Record a finding, and log it with an entry that refers to it. */
export function noteFinding(logger: ClusterLog, source: string, finding: Finding): void {
  logger.log.push({ level: finding.level, source, text: finding.text, finding });
  logger.findings.push(finding);
}

/** Records a configuration error, which verification reports. */
export function configError(logger: ClusterLog, source: string, text: string): void {
  noteFinding(logger, source, { level: 'error', text });
}

/** Records a configuration warning, which verification reports. */
export function configWarning(logger: ClusterLog, source: string, text: string): void {
  noteFinding(logger, source, { level: 'warning', text });
}

/** The configuration uses a deprecated feature: reported when it is verified. */
export function warnDeprecated(logger: ClusterLog, source: string, text: string): void {
  noteFinding(logger, source, { level: 'warning', text, isDeprecation: true });
}

/** Logs the use of a legacy option name. This is not a finding. */
export function noteLegacy(logger: ClusterLog, source: string, text: string): void {
  logger.log.push({ level: 'warning', source, text, legacy: true });
}

/** Report a deprecated feature once, however often the configuration uses it. */
export function warnOnce(logger: ClusterLog, source: string, cause: string, text: string): void {
  if (logger.warned.has(cause)) return;
  logger.warned.add(cause);
  warnDeprecated(logger, source, text);
}

/** Adds a message to the output: among the scores or, if it precedes them, before the status. */
export function remark({ scores }: Pick<Cluster, 'scores'>, text: string): void {
  scores.push({ kind: 'remark', text });
}
