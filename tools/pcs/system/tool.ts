import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { RemovalPolicy } from '../../../lib/editing/transaction.js';
import type { ToolRun } from '../../../lib/hosts/context.js';
import { labRestriction } from '../../../lib/os/lab.js';
import type { Embedder } from '../../embedded.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { joinOutputs } from '../output/text.js';
import { setting } from './settings.js';

/** Applies to external programs only. */
const COMMAND_TIMEOUT_MS = 60_000;

/**
 * Runs a cluster tool on the current CIB. Our own tools run in this process, unless a setting names a program.
 * @param input its standard input
 * @param removal first stop the running resources that its change removes
 * @throws CibError `ENOENT` if there is no such program
 */
export async function runTool(
  context: PcsContext,
  name: string,
  args: readonly string[],
  input?: string,
  removal?: RemovalPolicy,
): Promise<ToolRun> {
  context.reports.debug(`Running: ${name} ${args.join(' ')}`);
  const program = externalProgram(context, name);
  const { isOurTool, runEmbedded } = await import('../../embedded.js');
  if (program !== undefined || !isOurTool(name)) return runExternal(program ?? name, args, context.env);
  return runEmbedded(embedder(context, input, removal), name, args);
}

/**
 * The entries in a section of crm_mon's XML.
 * @throws Refused if the status cannot be read
 */
export async function statusSection(context: PcsContext, name: 'nodes' | 'resources'): Promise<Element[]> {
  const { askEmbedded } = await import('../../embedded.js');
  const { status, elements } = await askEmbedded(embedder(context), 'crm_mon', ['--one-shot', '--inactive']);
  if (status !== 0 || elements.length === 0) throw new Refused('error running crm_mon, is pacemaker running?');
  return elements.find((element) => element.name === name)?.elements() ?? [];
}

/** The program that the settings name in place of our tool. It would not see the copy of a dry run. */
export const externalProgram = (context: PcsContext, name: string): string | undefined =>
  context.copy ? undefined : setting(context.env, `${name}_exec`);

const embedder = (context: PcsContext, input?: string, removal?: RemovalPolicy): Embedder => ({
  ...context.world,
  env: context.env,
  input,
  cib: () => context.committingCib(removal),
});

async function runExternal(program: string, args: readonly string[], env: PcsContext['env']): Promise<ToolRun> {
  const problem = labRestriction(env, program);
  if (problem !== undefined) return { status: 127, output: '', errorOutput: problem };
  const { endText, startProgram } = await import('../../../lib/os/processes/program.js');
  const end = await startProgram(program, args, { env, timeout: COMMAND_TIMEOUT_MS, stdout: 'data' }).ended;
  if (end.kind === 'refused') throw new CibError('ENOENT', `${program}: ${end.code}`);
  if (end.kind === 'overflow') throw new CibError('EFBIG', `${program} ${endText(end)}`);
  return { status: end.kind === 'exited' ? end.status : 1, output: end.stdout, errorOutput: end.stderr };
}

/** Our crm_resource then keeps the places, which another does not know. */
export const restartOptions = (context: PcsContext): string[] =>
  externalProgram(context, 'crm_resource') === undefined ? ['--restart', '--pcs-in-place'] : ['--restart'];

/**
 * @returns crm_resource's output
 * @throws Refused with `problem` and that output if it fails
 */
export async function runCrmResource(context: PcsContext, args: readonly string[], problem: string): Promise<string> {
  const { status, output, errorOutput } = await runTool(context, 'crm_resource', args);
  const text = status === 0 ? joinOutputs(output, errorOutput) : joinOutputs(errorOutput, output);
  if (status !== 0) throw new Refused(`${problem}\n${text}`);
  return text;
}
