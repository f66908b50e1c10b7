import { CibError } from '../../cib/result/error.js';
import { Element, Text } from '../../cib/xml/element.js';
import { serialize } from '../../cib/xml/serialize.js';
import { value } from '../os/arguments/option.js';
import { type CommandResult, command } from './command.js';
import type { Context } from './context.js';

export interface AgentOutput {
  readonly text: string;
}

/** The definition of a built-in fence agent. */
export interface FenceAgent {
  readonly name: string;
  readonly summary: string;
  /** The short and long descriptions in its metadata. */
  readonly short: string;
  readonly long: string;
  readonly actions: readonly string[];
  /** The default action. */
  readonly default: string;
  /** @throws CibError to fail the action */
  act(
    action: string,
    target: string,
    given: ReadonlyMap<string, string>,
    context: Context,
  ): CommandResult<AgentOutput> | Promise<CommandResult<AgentOutput>>;
}

/** Build the command of a fence agent. It takes options, or `name=value` lines on standard input. */
export const fenceAgent = (agent: FenceAgent) =>
  command({
    name: agent.name,
    summary: agent.summary,
    description: 'Without arguments, options are read from standard input, as "name=value" lines.',
    formats: ['text'],
    options: {
      action: value('ACTION', [...agent.actions, 'metadata'].join(', '), { short: 'o' }),
      plug: value('NODE', 'Name of the node, or of its port', { short: 'n' }),
    },
    async run(args, context): Promise<CommandResult<AgentOutput>> {
      const given = context.argv.length > 0 ? new Map<string, string>() : parseParameters(await context.stdin());
      const action = args.value('action') ?? given.get('action') ?? given.get('option') ?? agent.default;
      if (action === 'metadata') return { value: { text: metadataOf(agent) } };
      const target = args.value('plug') ?? given.get('plug') ?? given.get('port') ?? given.get('nodename') ?? '';
      try {
        return await agent.act(action, target, given, context);
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        return { exit: 'ERROR', errors: [error.message] };
      }
    },
    render: {
      text: ({ text }) => text,
      xml: ({ text }) => [new Element('output', {}, [new Text(text)])],
    },
  });

const parseParameters = (text: string): Map<string, string> =>
  new Map(
    [...text.matchAll(/^\s*([\w-]+)[ \t]*=(.*)$/gm)].map(([, name = '', content = '']) => [name, content.trim()]),
  );

function metadataOf(agent: FenceAgent): string {
  const parameter = (name: string, getopt: string, text: string, content: Readonly<Record<string, string>>) =>
    new Element('parameter', { name, unique: '0', required: name === 'action' ? '1' : '0' }, [
      new Element('getopt', { mixed: getopt }),
      new Element('content', { type: 'string', ...content }),
      new Element('shortdesc', { lang: 'en' }, [new Text(text)]),
    ]);
  const root = new Element('resource-agent', { name: agent.name, shortdesc: agent.short }, [
    new Element('longdesc', {}, [new Text(agent.long)]),
    new Element('parameters', {}, [
      parameter('action', '-o, --action=[action]', 'Fencing action', { default: agent.default }),
      parameter('plug', '-n, --plug=[id]', 'Target node or port', {}),
    ]),
    new Element(
      'actions',
      {},
      [...agent.actions, 'metadata'].map((name) => new Element('action', { name })),
    ),
  ]);
  return `<?xml version="1.0"?>\n${serialize(root, { pretty: true, text: true })}`;
}
