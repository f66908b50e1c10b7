const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/**
 * How long an operation ran, if Pacemaker's text says that it timed out; otherwise 0. Only the first run of a
 * recurring monitor has a logged start and an execution time.
 */
export function parseTimeoutMs(text: string): number {
  const [, duration = ''] =
    /(?:timed out after |timed out.* timeout=|did not complete within )([\d.dhms]+)/i.exec(text) ?? [];
  const parts = [...duration.matchAll(/([\d.]+)(ms|[dhms])/g)];
  return parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (UNIT_MS[unit] ?? 0), 0);
}
