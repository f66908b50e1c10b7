import type { Cluster } from './model/cluster.js';
import type { Cause, LogEntry, SchedulerFinding, Subject } from './model/finding.js';

/** The part of `Cluster` that logging needs. It is available before the options are unpacked. */
export type ClusterLog = Pick<Cluster, 'log' | 'findings' | 'warned'>;

export function note(logger: ClusterLog, level: LogEntry['level'], source: string, text: string): void {
  logger.log.push({ level, source, text });
}

/** Record a finding, and log it with an entry that refers to it. */
export function noteFinding(logger: ClusterLog, source: string, finding: SchedulerFinding): void {
  logger.log.push({ level: finding.level, source, text: finding.text, finding });
  logger.findings.push(finding);
}

/** Records a configuration error, which verification reports. */
export function configError(logger: ClusterLog, source: string, text: string, cause: Cause): void {
  noteFinding(logger, source, { level: 'error', text, ...cause });
}

/** Records a configuration warning, which verification reports. */
export function configWarning(logger: ClusterLog, source: string, text: string, cause: Cause): void {
  noteFinding(logger, source, { level: 'warning', text, ...cause });
}

/** The configuration uses a deprecated feature: reported when it is verified. */
export function warnDeprecated(logger: ClusterLog, source: string, text: string, subject: Subject): void {
  noteFinding(logger, source, { level: 'warning', text, code: 'deprecated', ...subject });
}

/** Logs the use of a legacy option name. This is not a finding. */
export function noteLegacy(logger: ClusterLog, source: string, text: string): void {
  logger.log.push({ level: 'warning', source, text, legacy: true });
}

/** Logs a deprecated feature once, however often the configuration uses it. Each use is a finding. */
export function warnOnce(logger: ClusterLog, source: string, cause: string, text: string, subject: Subject = {}): void {
  if (logger.warned.has(cause)) logger.findings.push({ level: 'warning', text, code: 'deprecated', ...subject });
  else warnDeprecated(logger, source, text, subject);
  logger.warned.add(cause);
}

/** Makes an element the subject of the findings from index `first` on, unless they have one. */
export function attributeFindings({ findings }: ClusterLog, first: number, id: string | undefined): void {
  for (let at = first; at < findings.length; at++) (findings[at] as SchedulerFinding).id ??= id;
}

/** Adds a message to the output: among the scores or, if it precedes them, before the status. */
export function remark({ scores }: Pick<Cluster, 'scores'>, text: string): void {
  scores.push({ kind: 'remark', text });
}
