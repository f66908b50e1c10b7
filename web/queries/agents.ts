import { FENCING_PARAMETERS } from '../../cib/options/fencing.js';
import type { Option } from '../../cib/options/option.js';
import { CibError } from '../../cib/result/error.js';
import { agentText } from '../../cib/view/agent.js';
import { installedAgents } from '../../lib/agents/list.js';
import type { Parameter } from '../../lib/agents/metadata.js';
import { readAgent } from '../../lib/agents/read.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import type { Environment } from '../../lib/os/environment.js';
import { parseAgent } from '../../tools/pcs/agents/name.js';

/** An agent's metadata for the resource forms. */
export interface AgentDescription {
  readonly name: string;
  readonly short: string;
  readonly long: string;
  /** The address, the login and the required ones come first, and the advanced ones last. */
  readonly parameters: readonly ParameterDescription[];
  readonly promotable: boolean;
}

export interface ParameterDescription {
  readonly name: string;
  readonly required: boolean;
  readonly advanced: boolean;
  readonly default?: string;
  readonly values: readonly string[];
  readonly short: string;
  /** Its deprecated names. */
  readonly aliases?: readonly string[];
  readonly secret?: boolean;
  /** Most resources need it, although it is optional. */
  readonly suggested?: boolean;
}

/** The agents of this host. */
export const agentNames = (env: Environment): string[] => installedAgents(env).map(agentText);

/** @throws CibError if the agent does not exist or returns no metadata */
export async function describeAgent(text: string, env: Environment): Promise<AgentDescription> {
  const name = parseAgent(text);
  if (!name) throw new CibError('EINVAL', `invalid agent name '${text}': choose one from the list`);
  const { short, long, parameters, actions } = await readAgent(name, env);
  const secret = configuredSecrets();
  const own = parameters
    .filter(({ deprecated, generated }) => !deprecated && !generated)
    .map((parameter) => ({
      ...describe(parameter),
      required: parameter.required,
      suggested: ACCESS_PARAMETERS.includes(parameter.name),
      aliases: aliasesOf(parameter, parameters),
      secret: secret.test(parameter.name),
    }));
  const ofFencer = (name.standard === 'stonith' ? FENCING_PARAMETERS.options : [])
    .filter((option) => !own.some((each) => each.name === option.name))
    .map((option) => ({ ...describe(option), suggested: TARGET_PARAMETERS.includes(option.name) }));
  return {
    name: text,
    short,
    long,
    parameters: [...own, ...ofFencer].sort((a, b) => rankOf(a) - rankOf(b)),
    promotable: actions.some((action) => action.name === 'promote'),
  };
}

/** They tell the fencer which nodes a device can fence. */
const TARGET_PARAMETERS = ['pcmk_host_map', 'pcmk_host_list'];

/** The usual names of an address and a login. Fence agents declare these optional, although they need them. */
const ACCESS_PARAMETERS = ['ip', 'ipaddr', 'host', 'hostname', 'username', 'login', 'userid', 'password', 'passwd'];

function rankOf({ name, required, suggested, advanced }: ParameterDescription): number {
  const access = ACCESS_PARAMETERS.indexOf(name);
  return access >= 0 ? access - ACCESS_PARAMETERS.length : required ? 0 : suggested ? 1 : advanced ? 3 : 2;
}

const describe = ({
  name,
  advanced = false,
  values = [],
  short,
  ...rest
}: Option | Parameter): ParameterDescription => ({
  name,
  required: false,
  advanced,
  ...(rest.default !== undefined && { default: rest.default }),
  values,
  short,
});

/** A deprecated name may have replaced an even older one. */
function aliasesOf(parameter: Parameter, all: readonly Parameter[]): string[] {
  const found = new Set([parameter]);
  for (const { name, obsoletes } of found)
    for (const older of all.filter(({ deprecated }) => deprecated))
      if (older.name === obsoletes || older.replacedWith.includes(name)) found.add(older);
  return [...found].slice(1).map(({ name }) => name);
}
