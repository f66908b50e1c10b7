import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { withheld } from '../../../daemon/host/lab.js';
import type { Command } from '../../command/command.js';
import type { ResultReceiver } from '../../command/run.js';
import type { ToolRun } from '../../setup/context.js';
import type { PcsContext } from '../cli/context.js';
import { setting } from './settings.js';

/** Milliseconds that a program may take which a setting names. */
const PATIENCE = 60_000;

/**
 * Run one of the cluster's tools on the CIB at hand: `crm_resource --list-agents ocf:heartbeat`. It runs in
 * this process if it is one of ours, unless a setting names a program to ask.
 * @param input what it finds on standard input
 * @throws CibError `ENOENT` if there is no such program
 */
export async function runTool(
  context: PcsContext,
  name: string,
  args: readonly string[],
  input?: string,
): Promise<ToolRun> {
  context.reports.debug(`Running: ${name} ${args.join(' ')}`);
  const program = setting(context.env, `${name}_exec`);
  return program === undefined ? inside(context, name, args, undefined, input) : outside(program, args, context.env);
}

/**
 * Run one of the cluster's tools in this process, and take what it finds as data: the elements that
 * `--output-as=xml` has in `<pacemaker-result>`.
 */
export async function askTool(
  context: PcsContext,
  name: string,
  args: readonly string[],
): Promise<ToolRun & { readonly elements: readonly Element[] }> {
  const { TOOLS } = await import('../../registry.js');
  const tool = (await TOOLS[name]?.()) as Command;
  let elements: readonly Element[] = [];
  const ran = await inside(context, name, args, {
    format: 'xml',
    take(outcome, made) {
      if (outcome.value !== undefined) elements = tool.render.xml(outcome.value, made);
    },
  });
  return { ...ran, elements };
}

/** A tool ends its connection when it is done; that of the command may still be needed. */
const lent = (client: CibClient): CibClient =>
  new Proxy(client, {
    get(target, name) {
      if (name === 'close') return async () => {};
      const value: unknown = Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });

async function outside(program: string, args: readonly string[], env: PcsContext['env']): Promise<ToolRun> {
  const problem = withheld(env, program);
  if (problem !== undefined) return { status: 127, output: '', complaints: problem };
  const { startProgram } = await import('../../../daemon/host/processes/program.js');
  const end = await startProgram(program, args, { env, timeout: PATIENCE }).ended;
  if (end.kind === 'refused') throw new CibError('ENOENT', `${program}: ${end.code}`);
  return { status: end.kind === 'exited' ? end.status : 1, output: end.stdout, complaints: end.stderr };
}

async function inside(
  context: PcsContext,
  name: string,
  args: readonly string[],
  receiver?: ResultReceiver,
  input = '',
): Promise<ToolRun> {
  const [{ TOOLS }, { runCommand }] = await Promise.all([import('../../registry.js'), import('../../command/run.js')]);
  const load = TOOLS[name];
  if (!load) return outside(name, args, context.env);
  let [output, complaints] = ['', ''];
  const write = (text: string): void => {
    output += text;
  };
  const warn = (text: string): void => {
    complaints += text;
  };
  const { world, env } = context;
  const made = { ...world, env, terminal: false, write, warn, log: () => {}, stdin: async () => input };
  const streams = { stdout: write, stderr: warn, redirect: () => {} };
  const status = await runCommand(
    await load(),
    name,
    args,
    (shape) => ({ ...made, ...shape, invoked: name, cib: async () => lent(await context.cib()) }),
    streams,
    receiver,
  );
  return { status, output, complaints };
}
