/** The check that `crm cluster migrate` runs first, or alone with --check. */

import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { agentCatalog } from '../../../lib/agents/catalog.js';
import { type Commands, installedPacemaker } from '../../../lib/clients/pacemaker/commands.js';
import { pacemakerScheduler } from '../../../lib/clients/pacemaker/scheduler.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { checkMigration, type MigrationCheck } from '../../../lib/migration-check/check.js';
import { clusterSource, reportSource, type Source } from '../../../lib/migration-check/sources.js';
import { checkLines } from '../../../lib/migration-check/text.js';
import { readMigrationRecord } from '../../../lib/setup/migration/record.js';
import { throwIfInterrupted } from '../../interruption.js';
import type { Session } from '../../session.js';

export interface CheckOptions {
  /** The directory of Pacemaker's commands. */
  readonly directory: string;
  readonly limit: number;
  readonly quiet: boolean;
}

/** How often progress is printed when there is no terminal. */
const INPUTS_PER_PROGRESS_LINE = 200;

/** @param report a path; the running cluster if undefined */
export async function runCheck(session: Session, report: string | undefined, options: CheckOptions) {
  const commands = installedPacemaker([options.directory]);
  if (report !== undefined) return check(session, reportSource(report), commands, options);
  const cib = await runningCib(commands);
  if (cib instanceof CibError) {
    const message = `Pacemaker (${options.directory}) is not running on this node: give a report to check`;
    throw cib.code === 'ENOTCONN' ? new CibError('ENOTCONN', message) : cib;
  }
  return check(session, await clusterSource(await session.runner(), cib), commands, options);
}

/**
 * Shows the check of a cluster that is about to be migrated. A migration that has begun is not checked again.
 * @throws CibError `ENOTSUP` for an unsupported cluster, or one that needs a review that nobody is asked for, unless forced
 */
export async function checkFirst(
  session: Session,
  { runner, note }: Pick<Setup, 'runner' | 'note'>,
  options: CheckOptions,
  hasOwnYes: boolean,
): Promise<void> {
  const commands = installedPacemaker([options.directory]);
  const cib = await runningCib(commands);
  if (cib instanceof CibError || readMigrationRecord(cib)) return;
  const result = await check(session, await clusterSource(runner, cib), commands, options);
  if (result.verdict === 'unsupported' && !session.options.force) {
    const message = 'metronome does not support this cluster; nothing was changed (`crm --force` migrates anyway)';
    throw new CibError('ENOTSUP', message, {}, checkLines(result));
  }
  // Otherwise the user reads the findings, and is then asked.
  if (differs(result) && (hasOwnYes || session.options.yes) && !session.options.force) {
    const message = 'metronome would behave differently; nothing was changed (`crm --force` migrates anyway)';
    throw new CibError('ENOTSUP', message, {}, checkLines(result));
  }
  note(checkLines(result).join('\n'));
}

/** An input or node that could not be checked is no evidence of a difference. */
const differs = ({ inputs, findings }: MigrationCheck): boolean =>
  inputs.differ > 0 || findings.some(({ code }) => code !== 'unchecked');

async function runningCib(commands: Commands | undefined): Promise<Element | CibError> {
  try {
    return commands ? parseXml(await commands.run('cibadmin', ['--query'])) : new CibError('ENOTCONN');
  } catch (error) {
    if (error instanceof CibError) return error;
    throw error;
  }
}

async function check(
  session: Session,
  source: Source,
  commands: Commands | undefined,
  { limit, quiet }: CheckOptions,
): Promise<MigrationCheck> {
  const installed = commands && {
    version: /\d+(?:\.\d+)+/.exec(await commands.run('cibadmin', ['--version']))?.[0] ?? 'unknown',
    scheduler: pacemakerScheduler(commands),
  };
  const { console, audience } = session;
  const showsProgress = !quiet && session.options.format === 'text';
  let lines = 0;
  const progress = (done: number, total: number): void => {
    throwIfInterrupted();
    if (!showsProgress) return;
    const text = `Replayed ${done} of ${total} scheduler inputs`;
    if (audience.progress) audience.progress(text);
    else if (done >= (lines + 1) * INPUTS_PER_PROGRESS_LINE) {
      lines++;
      console.err(`${text}\n`);
    }
  };
  try {
    return await checkMigration({
      source,
      installed,
      agents: agentCatalog(session.env),
      limit,
      now: session.now().getTime(),
      progress,
    });
  } finally {
    console.progress?.('');
  }
}
