import type { Environment } from '../os/environment.js';
import { LOG_LEVELS, type LogLevel } from './context.js';

/** Filters and formats the log messages of a tool. */
export interface LogPolicy {
  shows(level: LogLevel, source: string): boolean;
  /** The line for a message, with its newline. */
  line(level: LogLevel, source: string, text: string): string;
}

const TRACES = ['PCMK_trace_files', 'PCMK_trace_formats', 'PCMK_trace_functions', 'PCMK_trace_tags'];

/**
 * Pacemaker's policy: nothing is logged without PCMK_stderr or -V. Logging starts at level `least`, and each further -V
 * adds a level. PCMK_debug enables debug messages, and PCMK_trace_functions all messages of the listed sources. With
 * tracing, the format includes a C file and line, for which we print a placeholder.
 */
export function logPolicy(env: Environment, program: string, verbosity: number, least: LogLevel = 'error'): LogPolicy {
  const enabled = isEnabled(env['PCMK_stderr'], program);
  const extraLevels = Math.max(0, enabled ? verbosity : verbosity - 1);
  const base = LOG_LEVELS.indexOf(isEnabled(env['PCMK_debug'], program) ? 'debug' : least);
  const traced = env['PCMK_trace_functions']?.split(',') ?? [];
  const location = TRACES.some((name) => env[name] !== undefined) ? `@${program}.c:1` : '';
  return {
    shows: (level, source) =>
      (enabled || verbosity > 0) && (LOG_LEVELS.indexOf(level) <= base + extraLevels || traced.includes(source)),
    line: (level, source, text) => `(${source}${location}) \t${level}: ${text}\n`,
  };
}

/** @param value a boolean, or a comma-separated list of programs */
function isEnabled(value: string | undefined, program: string): boolean {
  if (value === undefined || /^(?:0|n|no|off|false)$/i.test(value)) return false;
  return /^(?:1|y|yes|on|true)$/i.test(value) || value.split(',').includes(program);
}
