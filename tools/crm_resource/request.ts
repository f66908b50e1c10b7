import { parseInterval } from '../../cib/time/interval.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { chosenCommand, SYNONYMS, waitsAfterChange } from './choice.js';
import type { CommandName } from './commands.js';
import type { Name } from './options.js';
import { Fault } from './report.js';

/** The element name of an attribute set, or `element` for the resource's own XML attributes. */
export type SetName = 'instance_attributes' | 'meta_attributes' | 'utilization' | 'element';

/** Selects a resource attribute. */
export interface Attribute {
  readonly set: SetName;
  readonly name: string;
  /** These ids restrict the selection to one set or nvpair. */
  readonly setId: string | undefined;
  readonly pairId: string | undefined;
}

/** The values of --class, --provider and --agent, which replace --resource. */
export interface AgentSpec {
  readonly standard: string | undefined;
  readonly provider: string | undefined;
  readonly type: string | undefined;
}

/** A parsed command line of crm_resource. */
export interface Request {
  readonly command: CommandName;
  /** Value of the option that names the command. */
  readonly value: string | undefined;
  readonly resource: string | undefined;
  readonly node: string | undefined;
  readonly attribute: Attribute;
  readonly newValue: string | undefined;
  /** Wait for the cluster after the command. */
  readonly waits: boolean;
  readonly force: boolean;
  readonly keepsPlaces: boolean;
  readonly quiet: boolean;
  readonly recursive: boolean;
  readonly promoted: boolean;
  readonly expired: boolean;
  readonly all: boolean;
  /** ISO 8601 duration. */
  readonly lifetime: string | undefined;
  /** The resource's element name, such as `primitive`. */
  readonly type: string | undefined;
  readonly operation: string | undefined;
  readonly interval: string | undefined;
  /** 0 if none is given. */
  readonly timeoutMs: number;
  readonly checkLevel: number | undefined;
  readonly agent: AgentSpec | undefined;
  /** Parameters of that agent. */
  readonly parameters: ReadonlyMap<string, string>;
  /** NAME=VALUE arguments that override parameters; undefined for commands that take none. */
  readonly overrides: ReadonlyMap<string, string> | undefined;
}

const AGENT_RUNS = Object.keys(SYNONYMS).filter((name) => SYNONYMS[name as Name] === 'execute') as Name[];
const WITH_OVERRIDES: readonly Name[] = ['digests', ...AGENT_RUNS];

const SETS: Readonly<Record<string, SetName>> = {
  meta: 'meta_attributes',
  utilization: 'utilization',
  element: 'element',
  'get-property': 'element',
  'set-property': 'element',
};

/** Commands that also accept the resource as a positional argument: `--move vip`. */
const WITH_POSITIONAL_RESOURCE: readonly Name[] = [
  'move',
  'ban',
  'clear',
  'locate',
  'restart',
  'cleanup',
  'refresh',
  'why',
  'constraints',
  'stack',
];

const positionalResource = (args: Args<Name>): string | undefined =>
  args.positional.length === 1 && !args.has('resource') && args.last(...WITH_POSITIONAL_RESOURCE)
    ? args.positional[0]
    : undefined;

/** @throws Fault for conflicting options */
export function requestOf(args: Args<Name>): Request {
  const given = chosenCommand(args);
  const option = given?.name ?? 'list';
  const command = SYNONYMS[option] ?? (option as CommandName);
  if (args.has('expired') && command !== 'clear') throw new Fault('USAGE', '--expired requires --clear or -U');
  if (new Set(args.values('resource')).size > 1)
    throw new Fault('USAGE', '--resource takes one resource: run the command once for each');
  const overrides = overridesOf(args);
  const named = args.last('get-parameter', 'set-parameter', 'delete-parameter', 'get-property', 'set-property');
  const level = args.last('validate', 'force-check')?.value;
  const timeout = args.value('timeout');
  const agent = ['class', 'provider', 'agent'].some((name) => args.has(name as Name));
  return {
    command,
    value: given?.value,
    resource: args.value('resource') ?? positionalResource(args),
    node: args.value('node'),
    attribute: {
      set:
        SETS[args.last('meta', 'utilization', 'element', 'get-property', 'set-property')?.name ?? ''] ??
        'instance_attributes',
      name: named?.value ?? '',
      setId: args.value('set-name'),
      pairId: args.value('nvpair'),
    },
    newValue: args.value('parameter-value'),
    waits: waitsAfterChange(args),
    force: args.has('force'),
    keepsPlaces: args.has('pcs-in-place'),
    quiet: args.has('quiet'),
    recursive: args.has('recursive') || args.has('stack'),
    promoted: args.has('promoted'),
    expired: args.has('expired'),
    all: args.has('all'),
    lifetime: args.value('lifetime'),
    type: args.value('resource-type'),
    operation: operationOf(args),
    interval: args.value('interval'),
    timeoutMs: timeout === undefined ? 0 : Math.min(parseInterval(timeout), 0xffffffff),
    checkLevel: level === undefined ? undefined : Number.parseInt(level, 10),
    agent: agent
      ? { standard: args.value('class'), provider: args.value('provider'), type: args.value('agent') }
      : undefined,
    parameters: new Map(args.values('option').map(splitPair)),
    overrides,
  };
}

/** The value of --operation, or the name of an option that runs an agent. */
function operationOf(args: Args<Name>): string | undefined {
  const last = args.last('operation', ...AGENT_RUNS);
  return last?.name === 'operation' ? last.value : last?.name;
}

const splitPair = (text: string): [name: string, value: string] => {
  const at = text.indexOf('=');
  return [text.slice(0, at), text.slice(at + 1)];
};

function overridesOf(args: Args<Name>): Map<string, string> | undefined {
  const words = args.positional;
  if (!args.last(...WITH_OVERRIDES)) {
    if (words.length === 0 || positionalResource(args) !== undefined) return undefined;
    const listed = words.map((word, at) => `\n[${at + 1} of ${words.length}] ${word}`);
    throw new Fault('USAGE', `non-option ARGV-elements:${listed.join('')}`);
  }
  const bad = words.find((word) => word.indexOf('=') < 1);
  if (bad !== undefined) throw new Fault('USAGE', `Error parsing '${bad}' as a name=value pair`);
  return new Map(words.map(splitPair));
}
