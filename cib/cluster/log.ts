import type { Cluster } from './model/cluster.js';
import type { LogEntry } from './model/finding.js';

/** What a log needs of the cluster; there before the rest of it. */
export type ClusterLog = Pick<Cluster, 'log' | 'findings' | 'warned'>;

export function note(journal: ClusterLog, level: LogEntry['level'], source: string, text: string): void {
  journal.log.push({ level, source, text });
}

/** The configuration is wrong: reported when it is verified. */
export function configError(journal: ClusterLog, source: string, text: string): void {
  note(journal, 'error', source, text);
  journal.findings.push({ level: 'error', text });
}

/** The configuration is doubtful: reported when it is verified. */
export function configWarning(journal: ClusterLog, source: string, text: string): void {
  note(journal, 'warning', source, text);
  journal.findings.push({ level: 'warning', text });
}

/** The configuration uses a deprecated feature: reported when it is verified. */
export function warnDeprecated(journal: ClusterLog, source: string, text: string): void {
  note(journal, 'warning', source, text);
  journal.findings.push({ level: 'warning', text, isDeprecation: true });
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
