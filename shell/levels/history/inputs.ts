import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { parseDocument } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { LIVE } from '../../../lib/history/timeline/report.js';
import { withTemporaryDirectory } from '../../../lib/os/fs/temporary.js';
import { readText } from '../../../lib/os/fs/text.js';
import { either, LINES } from '../../../lib/shape/shape.js';
import { Elements } from '../../answer/elements.js';
import { STATUS_OUTPUT } from '../../answer/tools.js';
import { flags, sequence, word } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { askTool, runTool } from '../../tool.js';
import { CONFIGURATION, type DescribedConfiguration, definitions, describeObjects } from '../description.js';
import { secretNames } from '../secrets.js';
import { explorerOf } from './state.js';
import { PE } from './transitions.js';

/** Commands that show and compare scheduler inputs. */

/** The XML of a scheduler input or of the current CIB. */
async function inputOf(session: Session, inputName: string): Promise<string> {
  if (inputName === LIVE) return (await session.cib()).queryText({ operation: 'query' });
  const { path } = await (await explorerOf(session)).find(inputName);
  return readText(path);
}

/** The configuration or status of a transition, as text. */
async function inputText(session: Session, inputName: string, status: boolean, secret?: RegExp): Promise<string> {
  const input = await inputOf(session, inputName);
  if (!status) {
    const { showAll } = await import('../../syntax/printer.js');
    return showAll(parseDocument(input), secret);
  }
  const { output, status: exit, errorOutput } = await runTool(session, 'crm_mon', ['-1'], inMemory(session, input));
  if (exit !== 0) throw new CibError('error', `crm_mon exited with code ${exit} and said: ${errorOutput.trim()}`);
  return output;
}

/** As `inputText`, for structured output. */
async function describedInput(
  session: Session,
  inputName: string,
  status: boolean,
): Promise<DescribedConfiguration | Elements> {
  const input = await inputOf(session, inputName);
  if (!status) {
    const { ConfigurationPrinter } = await import('../../syntax/printer.js');
    const printer = new ConfigurationPrinter(parseDocument(input));
    return describeObjects(printer, printer.sorted());
  }
  return new Elements((await askTool(session, 'crm_mon', ['-1'], inMemory(session, input))).elements);
}

const inMemory = ({ env }: Session, input: string): { cib(): Promise<CibClient> } => ({
  cib: async () => (await import('../../../lib/clients/cib/memory.js')).memoryClient(input, 'crm', env['CIB_user']),
});

const STATUS_FLAG = flags('status');

export const SHOW = command({
  name: 'show',
  summary: 'Show the configuration of a transition, or the status',
  examples: ['show 49', 'show 49 status'],
  effect: 'inspects',
  printsData: true,
  grammar: sequence({ which: word(PE), status: STATUS_FLAG }),
  skill: 'administrator',
  async run({ which: inputName, status }, session): Promise<CommandResult<string | DescribedConfiguration | Elements>> {
    const show = session.answer ? describedInput : inputText;
    return { value: await show(session, inputName, status.has('status')) };
  },
  output: either(CONFIGURATION, STATUS_OUTPUT),
  render: {
    xml: (value) => (typeof value === 'string' ? [] : value instanceof Elements ? value.list : definitions(value)),
  },
});

const diffCommand = (name: 'diff' | 'wdiff', program: string, args: (a: string, b: string) => readonly string[]) =>
  command({
    name,
    summary: name === 'diff' ? 'Compare two transitions' : 'Compare two transitions, word by word',
    examples: [`${name} 48 49`, `${name} 48 49 status`],
    effect: 'inspects',
    grammar: sequence({ one: word(PE), other: word(PE), status: STATUS_FLAG }),
    skill: 'administrator',
    async run({ one, other, status }, session) {
      const secret = await secretNames(session);
      // Read the inputs sequentially, since the first read may collect the logs from all nodes.
      const texts: string[] = [];
      for (const inputName of [one, other])
        texts.push(await inputText(session, inputName, status.has('status'), secret));
      return withTemporaryDirectory('crm-diff-', (directory) => {
        const files = texts.map((text, at) => {
          const file = join(directory, String(at));
          writeFileSync(file, text);
          return file;
        });
        const { stdout, error } = spawnSync(program, [...args(one, other), ...files], {
          encoding: 'utf8',
          env: session.env,
          maxBuffer: Infinity,
        });
        if (error) throw new CibError('ENOENT', `${program} is not installed`);
        return { value: stdout.split('\n').slice(0, -1) };
      });
    },
    output: { ...LINES, about: `Output of ${program}` },
  });

export const DIFF = diffCommand('diff', 'diff', (a, b) => ['-U', '0', '-d', '-b', '--label', a, '--label', b]);
export const WDIFF = diffCommand('wdiff', 'wdiff', () => []);
