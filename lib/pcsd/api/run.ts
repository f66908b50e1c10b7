import { CibError } from '../../../cib/result/error.js';
import { isAllowed, type User } from '../access.js';
import { PATHS, type PcsdHost } from '../host.js';
import { LABELS, USE_FORCE } from '../report-text.js';
import { isPermitted } from '../restriction.js';
import { runPcs } from '../routes/route.js';
import { API_COMMANDS } from './commands.js';
import { Parameters } from './parameters.js';

/** A command's message in the API's format. */
export interface ReportData {
  readonly severity: { readonly level: string; readonly force_code: string | null };
  readonly message: { readonly code: string; readonly message: string; readonly payload: object };
  readonly context: null;
}

export interface CommandOutcome {
  readonly succeeded: boolean;
  readonly reports: readonly ReportData[];
  readonly result: unknown;
}

export function report(level: string, text: string, code = 'GENERIC'): ReportData {
  const force = text.endsWith(USE_FORCE) ? 'FORCE' : null;
  return {
    severity: { level, force_code: force },
    message: { code, message: text, payload: {} },
    context: null,
  };
}

/** Continuation lines have no severity label. */
function parseReports(text: string): ReportData[] {
  const lines = text.split('\n').filter(Boolean);
  return lines.map((line) => {
    const [level, label] = Object.entries(LABELS).find(([, start]) => line.startsWith(start)) ?? ['info', ''];
    return report(level.toUpperCase(), line.slice(label.length));
  });
}

export const failed = (text: string, code?: string): CommandOutcome => ({
  succeeded: false,
  reports: [report('ERROR', text, code)],
  result: null,
});

const NOT_AUTHORIZED = failed('Current user is not authorized for this operation', 'NOT_AUTHORIZED');

/**
 * Runs an API command as a user.
 * @returns undefined for an unknown command
 * @throws BadRequest
 */
export async function runCommand(
  host: PcsdHost,
  user: User,
  name: string,
  params: Readonly<Record<string, unknown>>,
): Promise<CommandOutcome | undefined> {
  const command = Object.hasOwn(API_COMMANDS, name) ? API_COMMANDS[name] : undefined;
  if (!command) return undefined;
  const settings = host.read(PATHS.settings)?.toString('utf8');
  if (!(await isPermitted(host, user, { needs: command.needs, admitsRestricted: !('run' in command) })))
    return NOT_AUTHORIZED;
  const parameters = new Parameters(params);
  host.log('info', `${user.name}: ${name}`);
  if ('run' in command) {
    try {
      await command.run(parameters, host);
      return { succeeded: true, reports: [], result: null };
    } catch (error) {
      if (error instanceof CibError) return failed(error.message);
      throw error;
    }
  }
  const { words, options = [], needsGrant } = command.line(parameters);
  parameters.end();
  if (needsGrant && !isAllowed(user, 'grant', settings)) return NOT_AUTHORIZED;
  const { status, output, stdout = output } = await runPcs(host, user, [...options, '--', ...words]);
  const succeeded = status === 0;
  const result = succeeded && command.result ? command.result(stdout) : null;
  return { succeeded, reports: parseReports(output.slice(stdout.length)), result };
}
