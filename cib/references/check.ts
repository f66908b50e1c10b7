import type { SchemaFinding } from '../schema/finding.js';
import type { Version } from '../schema/versions.js';
import type { Element } from '../xml/element.js';
import { ReferenceIndex } from './index.js';

export interface ReferenceReport {
  /** Elements that repeat an earlier id. */
  readonly duplicates: readonly SchemaFinding[];
  /** Attributes that refer to an unknown id. */
  readonly unresolved: readonly SchemaFinding[];
}

/** Are ids unique, and do references resolve, in the configuration of a whole CIB? */
export function checkReferences(root: Element, version: Version): ReferenceReport {
  const index = ReferenceIndex.of(root, version);
  return { duplicates: sortByLine(index.duplicates()), unresolved: sortByLine(index.unresolved()) };
}

/** The sort is stable, so findings for elements created in memory (line 0) keep their order. */
function sortByLine(findings: SchemaFinding[]): SchemaFinding[] {
  return findings.sort((a, b) => a.line - b.line);
}
