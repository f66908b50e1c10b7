import type { Element } from '../cib/xml/element.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import type { Daemons } from '../lib/command/daemons.js';
import type { ToolRun } from '../lib/hosts/context.js';
import type { Embedder } from '../tools/embedded.js';
import type { Session } from './session.js';

/** A tool's result as data. */
export interface ToolResult {
  /** Its exit status. */
  readonly status: number;
  /** The children of `<pacemaker-result>` in its XML output. */
  readonly elements: readonly Element[];
  /** Its error output, by line. */
  readonly errorOutput: readonly string[];
}

export interface ToolInput {
  /** Its standard input. */
  readonly input?: string;
  /** Opens the CIB; by default the session's. */
  cib?(): Promise<CibClient>;
}

/**
 * Run one of our tools in this process, on the current CIB.
 * @throws CibError `ENOTSUP` if there is no such tool
 */
export async function runTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput = {},
): Promise<ToolRun> {
  const run = await rawRun(session, name, args, given);
  return { ...run, errorOutput: withoutShownWarnings(session, run.errorOutput) };
}

async function rawRun(session: Session, name: string, args: readonly string[], given: ToolInput): Promise<ToolRun> {
  const { runEmbedded } = await import('../tools/embedded.js');
  session.debug(`${name} ${args.join(' ')}`);
  const run = await runEmbedded(await embedder(session, name, given), name, args);
  session.change.toolStatus = run.status;
  return run;
}

/** Drops a tool's warnings that the checks of its requests have already given. */
const withoutShownWarnings = ({ change }: Session, errorOutput: string): string =>
  errorOutput.replace(/^(?:\w+: )?warning: (.+)\n?/gm, (line, warning: string) =>
    change.findings?.some((text) => text.endsWith(warning)) ? '' : line,
  );

/**
 * Run one of our tools and return its result as data, even if it has no option for XML output.
 * @throws CibError `ENOTSUP` if there is no such tool
 */
export async function askTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput = {},
): Promise<ToolResult> {
  const { askEmbedded } = await import('../tools/embedded.js');
  session.debug(`${name} ${args.join(' ')}`);
  const { status, elements, errorOutput, errors } = await askEmbedded(await embedder(session, name, given), name, args);
  session.change.toolStatus = status;
  const lines = [errorOutput, ...errors].flatMap((text) => withoutShownWarnings(session, text).split('\n'));
  return { status, elements, errorOutput: lines.filter(Boolean) };
}

async function daemonsFor(session: Session, program: string): Promise<Daemons> {
  const daemons = session.daemons(program);
  if (session.answer?.changed !== false) return daemons;
  return (await import('./answer/status-writes.js')).recordingStatusWrites(session, daemons);
}

const embedder = async (
  session: Session,
  name: string,
  { input, cib = () => session.cib() }: ToolInput,
): Promise<Embedder> => ({
  ...(await daemonsFor(session, name)),
  env: session.env,
  now: session.now,
  sleep: (milliseconds, signal) => session.sleep(milliseconds, signal),
  runner: () => session.runner(),
  askHidden: session.console.askHidden,
  input,
  cib,
});

/** Lines that only repeat the request. At the prompt, the actions and the verdict say what came of it. */
const CHATTER = /^(Cleaned up |Waiting for \d+ repl|\.\.\. got reply|(Set|Deleted) '.*' (option|attribute)).*\n/gm;

/**
 * Run a tool and print its output, or append that to the command's structured result.
 * @returns whether it succeeded
 */
export async function showTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput = {},
): Promise<boolean> {
  const { ok, show } = await heldTool(session, name, args, given);
  show();
  return ok;
}

/** A tool that has run, and whose output is not shown yet. */
export interface HeldTool {
  readonly ok: boolean;
  show(): void;
}

/** As `showTool`, for a caller that shows the output later, or never. */
export async function heldTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput,
): Promise<HeldTool> {
  const { answer } = session;
  if (!answer) {
    const run = await rawRun(session, name, args, given);
    return { ok: run.status === 0, show: () => printRun(session, run) };
  }
  const { status, elements, errorOutput } = await askTool(session, name, args, given);
  const show = (): void => {
    for (const line of errorOutput.filter((each) => withoutShownWarnings(session, each) !== ''))
      session.say(status === 0 ? 'warning' : 'error', line);
    answer.elements = [...answer.elements, ...elements];
  };
  return { ok: status === 0, show };
}

function printRun(session: Session, { status, output: all, errorOutput }: ToolRun): void {
  const isAtPrompt = session.prompter !== undefined && session.isOnTerminal && session.effect === 'edits';
  const output = isAtPrompt ? all.replace(CHATTER, '') : all;
  const errors = withoutShownWarnings(session, errorOutput);
  if (errors !== '') session.console.err(errors);
  if (status !== 0) session.messages.errors.push(errors);
  if (output !== '') session.console.out(output);
}

/**
 * Run a tool for each command line, also after one has failed.
 * @returns whether all succeeded
 */
export async function showEach(
  session: Session,
  name: string,
  lines: readonly (readonly string[])[],
  given: ToolInput = {},
): Promise<boolean> {
  let failedStatus: number | undefined;
  for (const args of lines) {
    if (!(await showTool(session, name, args, given))) failedStatus ??= session.change.toolStatus;
  }
  if (failedStatus !== undefined) session.change.toolStatus = failedStatus;
  return failedStatus === undefined;
}
