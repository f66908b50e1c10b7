/** Runs our tools in this process, to show their output. */
import type { Element } from '../cib/xml/element.js';
import type { CibClient } from '../lib/clients/cib/client.js';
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
 * Run a tool on the current CIB.
 * @throws CibError `ENOTSUP` if there is no such tool
 */
export async function runTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput = {},
): Promise<ToolRun> {
  const { runEmbedded } = await import('../tools/embedded.js');
  session.debug(`${name} ${args.join(' ')}`);
  const run = await runEmbedded(embedder(session, name, given), name, args);
  if (session.answer) session.answer.toolStatus = run.status;
  return run;
}

/** As `runTool`, with the result as data, even if the tool has no option for XML output. */
export async function askTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput = {},
): Promise<ToolResult> {
  const { askEmbedded } = await import('../tools/embedded.js');
  session.debug(`${name} ${args.join(' ')}`);
  const { status, elements, errorOutput, errors } = await askEmbedded(embedder(session, name, given), name, args);
  if (session.answer) session.answer.toolStatus = status;
  return { status, elements, errorOutput: linesOf([errorOutput, ...errors]) };
}

const linesOf = (texts: readonly string[]): string[] => texts.flatMap((text) => text.split('\n')).filter(Boolean);

const embedder = (session: Session, name: string, { input, cib = () => session.cib() }: ToolInput): Embedder => ({
  ...session.daemons(name),
  env: session.gateEnv,
  now: session.now,
  sleep: (milliseconds, signal) => session.sleep(milliseconds, signal),
  askHidden: session.console.askHidden,
  input,
  cib,
});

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
  if (session.answer) {
    const { status, elements, errorOutput } = await askTool(session, name, args, given);
    return showOutput(session, status === 0, { elements, errors: errorOutput });
  }
  const { status, output, errorOutput } = await runTool(session, name, args, given);
  return showOutput(session, status === 0, {
    text: output,
    errors: errorOutput ? [errorOutput.replace(/\n$/, '')] : [],
  });
}

interface Output {
  readonly text?: string;
  readonly elements?: readonly Element[];
  readonly errors: readonly string[];
}

/** @returns `ok` */
export function showOutput(session: Session, ok: boolean, { text = '', elements = [], errors }: Output): boolean {
  const { answer, console } = session;
  if (answer) {
    for (const line of linesOf(errors)) session.say(ok ? 'warning' : 'error', line);
    answer.elements = [...answer.elements, ...elements];
    return ok;
  }
  if (errors.length > 0) console.err(`${errors.join('\n')}\n`);
  if (!ok) session.messages.errors.push(...errors);
  if (text !== '') console.out(text);
  return ok;
}

/**
 * Run a tool for each command line, also after one has failed.
 * @returns whether all succeeded
 */
export async function showEach(
  session: Session,
  name: string,
  lines: readonly (readonly string[])[],
): Promise<boolean> {
  const { answer } = session;
  const failures: (number | undefined)[] = [];
  for (const args of lines) if (!(await showTool(session, name, args))) failures.push(answer?.toolStatus);
  if (answer && failures.length > 0) answer.toolStatus = failures[0];
  return failures.length === 0;
}
