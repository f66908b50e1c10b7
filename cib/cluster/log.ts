import type { Cluster } from './model/cluster.js';
import type { Finding, LogEntry } from './model/finding.js';

/** What a log needs of the cluster; there before the rest of it. */
export type ClusterLog = Pick<Cluster, 'log' | 'findings' | 'warned'>;

export function note(journal: ClusterLog, level: LogEntry['level'], source: string, text: string): void {
  journal.log.push({ level, source, text });
}

/** Record a finding, and log it with an entry that refers to it. */
export function noteFinding(journal: ClusterLog, source: string, finding: Finding): void {
  journal.log.push({ level: finding.level, source, text: finding.text, finding });
  journal.findings.push(finding);
}

/** The configuration is wrong: reported when it is verified. */
export function configError(journal: ClusterLog, source: string, text: string): void {
  noteFinding(journal, source, { level: 'error', text });
}

/** The configuration is doubtful: reported when it is verified. */
export function configWarning(journal: ClusterLog, source: string, text: string): void {
  noteFinding(journal, source, { level: 'warning', text });
}

/** The configuration uses a deprecated feature: reported when it is verified. */
export function warnDeprecated(journal: ClusterLog, source: string, text: string): void {
  noteFinding(journal, source, { level: 'warning', text, isDeprecation: true });
}

/** An option goes by the name it had before: no fault of the configuration. */
export function noteLegacy(journal: ClusterLog, source: string, text: string): void {
  journal.log.push({ level: 'warning', source, text, legacy: true });
}

/** Report a deprecated feature once, however often the configuration uses it. */
export function warnOnce(journal: ClusterLog, source: string, cause: string, text: string): void {
  if (journal.warned.has(cause)) return;
  journal.warned.add(cause);
  warnDeprecated(journal, source, text);
}

/** Something that whoever looks is told, among the scores or, if it is found before them, ahead of the state. */
export function remark({ scores }: Pick<Cluster, 'scores'>, text: string): void {
  scores.push({ kind: 'remark', text });
}
