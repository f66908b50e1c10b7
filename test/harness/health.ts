import type { HealthFinding } from '../../lib/health/codes.js';

/** Prints the report as JSON, whatever its exit status. */
export const HEALTH = 'crm -o json cluster health || true';

export const findingsIn = (json: string): HealthFinding[] => JSON.parse(json).result;

/** The codes of all warnings and errors of the readiness check, sorted. */
export const problemCodes = (findings: readonly HealthFinding[]): string[] =>
  [...new Set(findings.flatMap(({ state, code }) => (state !== 'ok' && code ? [code] : [])))].sort();
