import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { PcsContext } from '../cli/context.js';
import { indented, sortedPairs } from '../output/text.js';
import { runTool } from '../system/tool.js';
import type { Options } from '../validation/checks.js';
import { type Agent, isStonith } from './agent.js';

/** The result of an agent's validate-all. */
export interface Validation {
  /** Undefined if the output could not be parsed. */
  readonly valid: boolean | undefined;
  /** The agent's output, or the parse error. */
  readonly reason: string;
}

export const validationText = ({ reason }: Validation): string =>
  indented(reason === '' ? [] : reason.split('\n')).join('\n');

/** The CIB's placeholder for a secret. The agent gets a dummy value instead. */
export const SECRET = 'lrm://';

export async function runValidateAll(context: PcsContext, { name }: Agent, parameters: Options): Promise<Validation> {
  const options = sortedPairs(parameters).flatMap(([key, value]) => [
    '--option',
    `${key}=${value === SECRET ? 'secret-value' : value}`,
  ]);
  const common = ['--validate', '--output-as', 'xml'];
  const provider = name.provider === undefined ? [] : ['--provider', name.provider];
  const [tool, agent, element] = isStonith(name)
    ? ['stonith_admin', ['--agent', name.type], 'validate']
    : ['crm_resource', ['--class', name.standard, '--agent', name.type, ...provider], 'resource-agent-action'];
  const { status, output } = await runTool(context, tool as string, [...common, ...(agent as string[]), ...options]);
  try {
    const outputs =
      parseXml(output)
        .child(element as string)
        ?.child('command')
        ?.elements('output') ?? [];
    const from = (source: string): string =>
      outputs
        .filter((each) => each.get('source') === source && each.text !== '')
        .map(({ text }) =>
          text
            .split('\n')
            .map((line) => line.trim())
            .filter(Boolean)
            .join('\n'),
        )
        .join('\n');
    // Some agents write errors to standard output.
    return { valid: status === 0, reason: from('stderr') || (status === 0 ? '' : from('stdout')) };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { valid: undefined, reason: error.message };
  }
}
