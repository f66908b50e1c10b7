/** Running our tools inside the calling process, for crm, pcs and the web page. */
import { CibError } from '../cib/result/error.js';
import type { Element } from '../cib/xml/element.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import type { Command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import type { Daemons } from '../lib/command/daemons.js';
import { type MakeContext, type ResultReceiver, runCommand, type Streams } from '../lib/command/run.js';
import type { ToolRun } from '../lib/hosts/context.js';
import { TOOLS } from './registry.js';

/** The environment and connections that the caller shares with a tool. */
export interface Embedder extends Daemons, Pick<Context, 'env' | 'now' | 'sleep' | 'cib' | 'askHidden'> {
  /** The tool's standard input. */
  readonly input?: string | undefined;
}

export interface ToolAnswer extends ToolRun {
  /** The children of `<pacemaker-result>` in `--output-as=xml`. */
  readonly elements: readonly Element[];
  readonly errors: readonly string[];
}

/** Run a program's entry point and capture its output. */
export async function capture(
  embedder: Embedder,
  run: (makeContext: MakeContext, streams: Streams) => Promise<number>,
): Promise<ToolRun> {
  let output = '';
  let errorOutput = '';
  const write = (text: string): void => {
    output += text;
  };
  const warn = (text: string): void => {
    errorOutput += text;
  };
  const makeContext: MakeContext = (invocation, streams) => ({
    ...embedder,
    ...invocation,
    invoked: invocation.program,
    terminal: false,
    write: streams?.stdout ?? write,
    warn: streams?.stderr ?? warn,
    log: () => {},
    stdin: async () => embedder.input ?? '',
    cib: async () => withoutClose(await embedder.cib()),
  });
  const status = await run(makeContext, { stdout: write, stderr: warn, redirect: () => {}, isCaptured: true });
  return { status, output, errorOutput };
}

/** A tool closes its connection when it is done, but the caller still needs it. */
const withoutClose = (client: CibClient): CibClient =>
  new Proxy(client, {
    get(target, name) {
      if (name === 'close') return async () => {};
      const value: unknown = Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });

export const isOurTool = (name: string): boolean => Object.hasOwn(TOOLS, name);

function load(name: string): Promise<Command> {
  const loader = TOOLS[name];
  if (!loader) throw new CibError('ENOTSUP', `${name} is not part of this build`);
  return loader();
}

/**
 * Run a tool and return its text output.
 * @throws CibError `ENOTSUP` if there is no such tool
 */
export async function runEmbedded(embedder: Embedder, name: string, args: readonly string[]): Promise<ToolRun> {
  const tool = await load(name);
  return capture(embedder, (makeContext, streams) => runCommand(tool, name, args, makeContext, streams));
}

/** Run a tool and return its result as XML elements, even if it has no option for XML output. */
export async function askEmbedded(embedder: Embedder, name: string, args: readonly string[]): Promise<ToolAnswer> {
  const tool = await load(name);
  let elements: readonly Element[] = [];
  const errors: string[] = [];
  const receiver: ResultReceiver = {
    format: 'xml',
    take(outcome, context) {
      if (outcome.value !== undefined) elements = tool.render.xml(outcome.value, context);
      errors.push(...(outcome.errors ?? []));
    },
  };
  const captured = await capture(embedder, (makeContext, streams) =>
    runCommand(tool, name, args, makeContext, streams, receiver),
  );
  return { ...captured, elements, errors };
}
