/** Implements `test --live`: runs failover scenarios on the real cluster. */
import { accessSync, constants, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import { reportPage } from '../../lib/live-test/page.js';
import type { LiveRecord, LiveResult } from '../../lib/live-test/result.js';
import { testLive } from '../../lib/live-test/run.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { isLab } from '../../lib/os/lab.js';
import type { TestFile } from '../../lib/scenarios/scenario.js';
import { readyCommands } from '../levels/cluster/patch.js';
import { secretNames } from '../levels/secrets.js';
import type { Session } from '../session.js';
import { liveContext } from './live-context.js';

export interface LiveOptions {
  readonly cluster: string | undefined;
  readonly probe: string | undefined;
  readonly report: string | undefined;
  /** Milliseconds. */
  readonly timeout: number | undefined;
  readonly ready: readonly string[];
  readonly allowsSplit: boolean;
}

/**
 * @param onResult gets each result as soon as it is known
 * @param onEnd is also called after a signal, when this function does not return
 * @throws CibError if the run is refused
 */
export async function runLiveTests(
  session: Session,
  tests: TestFile,
  options: LiveOptions,
  onResult: (result: LiveResult) => void,
  onEnd: (results: readonly LiveResult[]) => void,
): Promise<{ results: readonly LiveResult[]; failed: boolean }> {
  const { probe, report, timeout } = options;
  await checkSession(session);
  if (report !== undefined) checkDestination(report, tests.file);
  const live = await liveContext(session, timeout);
  let outcome = { results: [] as readonly LiveResult[], failed: true };
  await testLive(live, {
    tests,
    probe,
    onResult,
    allowsSplit: options.allowsSplit,
    ready: readyCommands(options.ready),
    secrets: await secretNames(session),
    show: (lines) => session.console.err(lines.map((line) => `${line}\n`).join('')),
    confirm: (name, action) => confirm(session, name, action, options.cluster),
    onEnd(record) {
      const isSaved = report === undefined || saveReport(session, report, record);
      const { operator, revision, versions } = record;
      const results = record.results.map((result) => ({ ...result, operator, revision, versions }));
      outcome = { results, failed: record.verdict !== 'passed' || !isSaved };
      onEnd(record.results);
    },
  });
  return outcome;
}

async function checkSession(session: Session): Promise<void> {
  if ((await session.cib()).backend !== 'live')
    throw new CibError('ENOTSUP', '--live tests the running cluster, not a shadow copy or a CIB file');
  if (session.openWorkspace?.isChanged)
    throw new CibError('EBUSY', '--live tests the committed configuration: commit or discard the staged edits');
  if (process.getuid?.() !== 0 && !isLab(session.env)) throw new CibError('EPERM', '--live requires root');
}

/** A test cannot be repeated cheaply, so its report must not fail at the end. */
function checkDestination(path: string, testFile: string): void {
  try {
    accessSync(`${dirname(path)}/.`, constants.W_OK);
  } catch (error) {
    throw fromSystemError(
      error,
      `Cannot write the report to ${dirname(path)}: no such directory, or it is not writable`,
    );
  }
  const [old, tests] = [path, testFile].map((each) => statSync(each, { throwIfNoEntry: false }));
  if (old?.isDirectory() || path.endsWith('/'))
    throw new CibError('EINVAL', `Cannot write the report: ${path} is a directory`);
  if (old && old.ino === tests?.ino && old.dev === tests.dev)
    throw new CibError('EINVAL', `The report would overwrite the test file ${testFile}`);
}

function saveReport(session: Session, path: string, record: LiveRecord): boolean {
  try {
    writeDurably(path, reportPage(record));
    session.console.err(`The report is in ${path}\n`);
    return true;
  } catch (error) {
    session.say('error', `Cannot write the report ${path}: ${(error as Error).message}`);
    return false;
  }
}

/** `--force` gives no consent: only the name shows that the operator means this cluster. */
async function confirm(session: Session, name: string, action: string, given: string | undefined): Promise<void> {
  const prompt = session.options.no ? undefined : (session.prompter ?? session.console.prompt);
  const answer =
    given ?? (await prompt?.(`Type the name of the cluster to ${action}: `, (line) => line.trim() === name))?.trim();
  if (answer === name) return;
  if (given !== undefined) throw new CibError('EINVAL', `This cluster is '${name}', not '${given}'`);
  if (prompt) throw new CibError('ECANCELED', `Cancelled: the name of the cluster is '${name}'`);
  throw new CibError('EINVAL', `To ${action}, give the name of the cluster with --cluster NAME`);
}
