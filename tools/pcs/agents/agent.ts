import { FENCING_PARAMETERS } from '../../../cib/options/fencing.js';
import { CibError } from '../../../cib/result/error.js';
import { type AgentName, agentText } from '../../../cib/view/agent.js';
import type { AgentMetadata, Parameter } from '../../../lib/agents/metadata.js';
import { parseMetadata } from '../../../lib/agents/parse-metadata.js';
import type { PcsContext } from '../cli/context.js';
import { externalProgram, runTool } from '../system/tool.js';

/** An agent's metadata, including the parameters that Pacemaker and the OCF shell library add. */
export interface Agent {
  readonly name: AgentName;
  readonly fullName: string;
  /** Why the metadata is unavailable. The parameters and actions are then empty. */
  readonly problem?: string;
  readonly version: string;
  readonly short: string;
  readonly long: string;
  readonly parameters: readonly AgentParameter[];
  readonly actions: readonly AgentAction[];
}

export interface AgentParameter extends Parameter {
  /** The combined values of a group must be unique among the agent's resources. */
  readonly uniqueGroup?: string;
}

/** An action in the agent's metadata. */
export interface AgentAction {
  readonly name: string;
  /** `timeout`, `interval`, `role`, `start-delay`, `depth`, `automatic`, `on_target` */
  readonly advice: ReadonlyMap<string, string>;
}

const OCF_VERSIONS = ['1.0', '1.1'];

export const isStonith = ({ standard }: Pick<AgentName, 'standard'>): boolean => standard === 'stonith';

/** Read an agent's metadata. A failure is returned in `problem`. */
export async function readAgent(context: PcsContext, name: AgentName): Promise<Agent> {
  const fullName = agentText(name);
  const unavailable = (problem: string): Agent => ({
    name,
    fullName,
    problem,
    version: '1.0',
    short: '',
    long: '',
    parameters: [],
    actions: [],
  });
  const invalid = (reason: string) =>
    unavailable(
      `Agent '${fullName}' is not installed or does not provide valid metadata: ${reason.split('\n').join(', ')}`,
    );
  const { status, output, errorOutput } = await runTool(context, 'crm_resource', ['--show-metadata', fullName]);
  if (status !== 0) return invalid(errorOutput.trim());
  if (externalProgram(context, 'crm_resource') === undefined) context.agents.set(fullName, name);
  let metadata: AgentMetadata;
  try {
    metadata = parseMetadata(output);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return invalid(error.message);
  }
  const { version, short, long } = metadata;
  if (!OCF_VERSIONS.includes(version)) {
    const versions = OCF_VERSIONS.map((each) => `'${each}'`).join(', ');
    return unavailable(
      `Unable to process agent '${fullName}' as it implements unsupported OCF version '${version}', supported versions are: ${versions}`,
    );
  }
  const actions = metadata.actions.map((action) => ({ name: action.name, advice: new Map(action.advice) }));
  return { name, fullName, version, short, long, parameters: parametersOf(name, metadata), actions };
}

/** Parameters that the OCF shell library adds to every agent. */
const TRACING: readonly Parameter[] = [
  advancedParameter({
    name: 'trace_ra',
    type: 'integer',
    default: '0',
    short: 'Set to 1 to trace what the agent does',
    long: 'Set to 1 to trace what the agent does, command by command, into "trace_file" or a file for each operation.',
  }),
  advancedParameter({ name: 'trace_file', type: 'string', short: 'File for the trace', long: 'File for the trace.' }),
];

function advancedParameter(parameter: Pick<Parameter, 'name' | 'type' | 'default' | 'short' | 'long'>): Parameter {
  const flags = { required: false, unique: false, deprecated: false, advanced: true, generated: false };
  return { ...flags, replacedWith: [], values: [], ...parameter };
}

function parametersOf(name: AgentName, { version, parameters }: AgentMetadata): AgentParameter[] {
  const own = version === '1.0' ? parameters.map((parameter) => toOcf11(parameter, parameters)) : parameters;
  if (isStonith(name)) return [...fenceAgentParameters(own), ...FENCING_PARAMETERS.options.map(fencerParameter)];
  if (name.provider !== 'heartbeat' && name.provider !== 'pacemaker') return [...own];
  const known = new Set(own.map((parameter) => parameter.name.toLowerCase()));
  return [...own, ...TRACING.filter((parameter) => !known.has(parameter.name))];
}

/** Convert OCF 1.0's `unique` and `obsoletes` to OCF 1.1's unique groups and replacements. */
function toOcf11(parameter: Parameter, all: readonly Parameter[]): AgentParameter {
  const { name, unique } = parameter;
  const replacedWith = all.filter(({ obsoletes }) => obsoletes === name).map((newer) => newer.name);
  return { ...parameter, replacedWith: replacedWith.sort(), ...(unique ? { uniqueGroup: name } : {}) };
}

const fencerParameter = ({ values = [], ...option }: (typeof FENCING_PARAMETERS.options)[number]): Parameter => ({
  ...advancedParameter({ long: '', ...option }),
  advanced: option.advanced === true,
  deprecated: option.deprecated === true,
  values,
});

/** Make the parameters that the fencer supplies optional, and drop `help` and `version`. */
function fenceAgentParameters(parameters: readonly AgentParameter[]): AgentParameter[] {
  const port = new Set(['port']);
  for (const name of port) {
    for (const newer of parameters.find((parameter) => parameter.name === name)?.replacedWith ?? []) port.add(newer);
  }
  return parameters.flatMap((parameter): AgentParameter[] => {
    const { name, replacedWith } = parameter;
    if (name === 'help' || name === 'version') return [];
    if (name === 'action') {
      const newer = ['pcmk_off_action', 'pcmk_reboot_action', ...replacedWith];
      return [{ ...parameter, required: false, advanced: true, deprecated: true, replacedWith: newer }];
    }
    return [port.has(name) ? { ...parameter, required: false } : parameter];
  });
}
