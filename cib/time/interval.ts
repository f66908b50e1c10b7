import { scanInteger } from '../number/integer.js';
import { CibError, tryOrUndefined } from '../result/error.js';
import type { ReportFinding } from '../result/finding.js';
import { durationSeconds, parseDuration } from './duration.js';
import { TimeError } from './error.js';

const UINT_MAX = 4_294_967_295;
const LLONG_MAX = 2n ** 63n - 1n;

/** Unit prefixes and their conversion to milliseconds. The first match wins. */
const UNITS: readonly [prefix: RegExp, multiplier: bigint, divisor: bigint][] = [
  [/^(?:s|$)/i, 1000n, 1n],
  [/^ms/i, 1n, 1n],
  [/^us/i, 1n, 1000n],
  [/^m/i, 60_000n, 1n],
  [/^h/i, 3_600_000n, 1n],
];

/**
 * An operation interval in milliseconds, at most 4294967295: a number with an optional unit (`10`, `10s`, `500ms`,
 * `5min`, `2h`) or an ISO 8601 duration.
 * @param report receives the warnings for an invalid or clipped value
 * @throws CibError `bad_input`, `EINVAL` or `ERANGE`
 */
export function parseInterval(text: string, report?: ReportFinding): number {
  // The usual form cannot overflow, so it needs no 64-bit arithmetic.
  if (/^\d{1,6}s?$/.test(text)) return 1000 * Number.parseInt(text, 10);
  if (text[0] === 'P') return durationInterval(text, report);
  const scanned = scanInteger(text);
  const units = scanned?.rest.replace(/^[\d.]*[ \t\n\v\f\r]*/, '');
  const unit = units === undefined ? undefined : UNITS.find(([prefix]) => prefix.test(units));
  if (!scanned || !unit) {
    const error = new CibError('bad_input');
    report?.({
      level: 'warning',
      source: 'pcmk__parse_ms',
      message: `'${text}' is not a valid time duration: ${error.message}`,
    });
    report?.(invalidIntervalWarning(text));
    throw error;
  }
  const [, multiplier, divisor] = unit;
  if (scanned.clipped) {
    const message = `'${text}' will be clipped to ${scanned.value}`;
    report?.({ level: 'warning', source: 'pcmk__parse_ms', message });
  }
  const milliseconds = scanned.value > LLONG_MAX / multiplier ? LLONG_MAX : (scanned.value * multiplier) / divisor;
  if (milliseconds < 0n) {
    report?.(invalidIntervalWarning(text));
    throw new CibError(scanned.clipped ? 'ERANGE' : 'EINVAL');
  }
  if (scanned.clipped) throw new CibError('ERANGE');
  return Math.min(UINT_MAX, Number(milliseconds));
}

function durationInterval(text: string, report: ReportFinding | undefined): number {
  try {
    const milliseconds = Math.min(durationSeconds(parseDuration(text)), Math.trunc(UINT_MAX / 1000)) * 1000;
    if (milliseconds >= 0) return milliseconds;
  } catch (error) {
    if (!(error instanceof TimeError)) throw error;
    report?.({ level: 'error', source: error.step, message: error.message });
  }
  report?.(invalidIntervalWarning(text));
  throw new CibError('EINVAL');
}

const invalidIntervalWarning = (text: string) =>
  ({
    level: 'warning',
    source: 'pcmk_parse_interval_spec',
    message: `Using 0 instead of invalid interval specification '${text}'`,
  }) as const;

const MILLISECONDS = { d: 86_400_000, h: 3_600_000, m: 60_000 };

/** A human-readable interval: `1d2h3m4.500s`, `250ms`, `0s`. */
export function formatInterval(milliseconds: number): string {
  if (milliseconds === 0) return '0s';
  let remaining = milliseconds;
  let out = '';
  for (const [unit, size] of Object.entries(MILLISECONDS)) {
    if (remaining >= size) out += `${Math.trunc(remaining / size)}${unit}`;
    remaining %= size;
  }
  const seconds = Math.trunc(remaining / 1000);
  const rest = remaining % 1000;
  if (seconds > 0) return `${out}${seconds}${rest > 0 ? `.${String(rest).padStart(3, '0')}` : ''}s`;
  return rest > 0 ? `${out}${rest}ms` : out;
}

/** Undefined if the text is not an interval. */
export const tryInterval = (text: string, report?: ReportFinding): number | undefined =>
  tryOrUndefined(() => parseInterval(text, report));
