import type { Element } from '../cib/xml/element.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import type { ToolRun } from '../lib/hosts/context.js';
import type { Embedder } from '../tools/embedded.js';
import type { Session } from './session.js';

/** What a tool found, as data. */
export interface ToolFinding {
  /** Its exit status. */
  readonly status: number;
  /** What `--output-as=xml` has in `<pacemaker-result>`. */
  readonly elements: readonly Element[];
  /** What it complained of, a line each. */
  readonly complaints: readonly string[];
}

/** On what a tool works. */
export interface ToolInput {
  /** What it finds on standard input. */
  readonly input?: string;
  /** Opens the CIB, if it is not the one at hand. */
  cib?(): Promise<CibClient>;
}

/**
 * Run one of our tools in this process, on the CIB at hand.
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
  return runEmbedded(embedder(session, name, given), name, args);
}

/**
 * Run one of our tools, and take what it finds as data, whether its command line has an option for
 * that or not.
 * @throws CibError `ENOTSUP` if there is no such tool
 */
export async function askTool(
  session: Session,
  name: string,
  args: readonly string[],
  given: ToolInput = {},
): Promise<ToolFinding> {
  const { askEmbedded } = await import('../tools/embedded.js');
  session.debug(`${name} ${args.join(' ')}`);
  const { status, elements, complaints, errors } = await askEmbedded(embedder(session, name, given), name, args);
  const lines = [complaints, ...errors].flatMap((text) => text.split('\n'));
  return { status, elements, complaints: lines.filter(Boolean) };
}

const embedder = (session: Session, name: string, { input, cib = () => session.cib() }: ToolInput): Embedder => ({
  ...session.daemons(name),
  env: session.env,
  now: session.now,
  sleep: (milliseconds, signal) => session.sleep(milliseconds, signal),
  runner: () => session.runner(),
  input,
  cib,
});

/**
 * Run a tool and show what it finds: as it prints it, or as the result of the command; what several
 * find is one result.
 * @param reasons what to say, by exit status, in the place of what the tool complains of
 * @returns whether it went well
 */
export async function showTool(
  session: Session,
  name: string,
  args: readonly string[],
  reasons: Readonly<Record<number, string>> = {},
): Promise<boolean> {
  const { answer } = session;
  if (!answer) {
    const { status, output, complaints } = await runTool(session, name, args);
    const reason = reasons[status];
    if (reason !== undefined) session.say('error', reason);
    else if (complaints !== '') session.console.err(complaints);
    if (status !== 0) session.errors.push(complaints);
    if (output !== '') session.console.out(output);
    return status === 0;
  }
  const { status, elements, complaints } = await askTool(session, name, args);
  const reason = reasons[status];
  for (const line of reason === undefined ? complaints : [reason]) {
    session.say(status === 0 ? 'warning' : 'error', line);
  }
  answer.elements = [...answer.elements, ...elements];
  return status === 0;
}
