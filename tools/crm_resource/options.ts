import { tryInterval } from '../../cib/time/interval.js';
import { overrideOption } from '../../lib/command/override.js';
import { flag, optional, value } from '../../lib/os/arguments/option.js';

const QUERY = { group: 'queries' } as const;
const COMMAND = { group: 'commands' } as const;
const LOCATION = { group: 'locations' } as const;
const ADVANCED = { group: 'advanced' } as const;
const ADDITIONAL = { group: 'additional' } as const;

const unparsable = (option: string): string => `Error parsing option ${option}`;

/** OCF_CHECK_LEVEL must be an integer. */
const checkLevel = (text: string): string | undefined =>
  /^\s*[+-]?\d+/.test(text) ? undefined : `Invalid check level setting: ${text}`;

const checkTime = (text: string, option: string): string | undefined =>
  text.startsWith('P') || tryInterval(text) === undefined ? unparsable(option) : undefined;

export const OPTIONS = {
  quiet: flag('Reduce output', { short: 'Q' }),
  'xml-file': value('FILE', 'Use this CIB file, as with CIB_file', {
    short: 'x',
    hidden: true,
    complete: 'file',
  }),
  resource: value('ID', 'Target resource', { short: 'r', complete: 'resource' }),

  list: flag('List all resources and their status (the default command)', {
    short: 'L',
    ...QUERY,
  }),
  'list-raw': flag('List the IDs of all primitives and instances, without their parents', {
    short: 'l',
    ...QUERY,
  }),
  'list-cts': flag('List resources for test programs', { short: 'c', hidden: true, ...QUERY }),
  'list-operations': flag('List active operations; filter with -r and -N', {
    short: 'O',
    ...QUERY,
  }),
  'list-all-operations': flag('List the whole operation history; filter with -r and -N', {
    short: 'o',
    ...QUERY,
  }),
  'list-options': value('TYPE', 'List all options of a type, with their defaults', {
    values: ['primitive', 'fencing'],
    check: (text, option) => (text === 'primitive' || text === 'fencing' ? undefined : unparsable(option)),
    ...QUERY,
  }),
  'list-standards': flag('List the classes of agents on this host', QUERY),
  'list-ocf-providers': flag('List the providers of OCF agents', QUERY),
  'list-agents': value('STD:PROV', 'List the agents of a class or class:provider', { ...QUERY, complete: 'class' }),
  'list-ocf-alternatives': value('AGENT', 'List the providers of an OCF agent', { ...QUERY, complete: 'type' }),
  'show-metadata': value('SPEC', 'Show the metadata of an agent, class:agent or class:provider:agent', {
    ...QUERY,
    complete: 'agent',
  }),
  'query-xml': flag('Show the configuration of the resource, with its template expanded', { short: 'q', ...QUERY }),
  'query-xml-raw': flag('Show the configuration of the resource without expanding its template', {
    short: 'w',
    ...QUERY,
  }),
  'get-parameter': value('PARAM', 'Show the value of a parameter (see also --meta, -z and --element)', {
    short: 'g',
    ...QUERY,
    complete: 'parameter',
  }),
  'get-property': value('PROPERTY', 'Show an XML attribute of the resource, like --get-parameter --element', {
    short: 'G',
    hidden: true,
    deprecated: true,
    ...QUERY,
  }),
  locate: flag('Show where the resource runs', { short: 'W', ...QUERY }),
  constraints: flag(
    'Show the location and colocation constraints of the resource, or of its parent unless --force is given; ' +
      '--recursive follows colocations',
    { short: 'a', ...QUERY },
  ),
  stack: flag('Short for --constraints --recursive', { short: 'A', ...QUERY }),
  why: flag('Explain why resources are not running; filter with -r and -N', { short: 'Y', ...QUERY }),

  validate: optional(
    'LEVEL',
    "Run the agent's validation on the resource, or on --class, --provider, --agent and --option; LEVEL is the " +
      'check depth',
    { check: checkLevel, ...COMMAND },
  ),
  cleanup: flag(
    'Clean up a failed resource (default: all): clear its fail count and history. Filter by node with -N, and by ' +
      'operation with -n and -I. Includes its parent unless --force is given. --override second-copy confirms ' +
      'that the resource has stopped where it is blocked because its agent cannot probe it',
    { short: 'C', ...COMMAND },
  ),
  refresh: flag(
    'Clear the history of a resource (default: all) and probe it again. Filter by node with -N. Includes its ' +
      'parent unless --force is given',
    { short: 'R', ...COMMAND },
  ),
  'set-parameter': value('PARAM', 'Set a parameter to the value of -v (see also --meta, -z and --element)', {
    short: 'p',
    ...COMMAND,
    complete: 'parameter',
  }),
  'delete-parameter': value('PARAM', 'Delete a parameter (see also --meta, -z and --element)', {
    short: 'd',
    ...COMMAND,
    complete: 'parameter',
  }),
  'set-property': value('PROPERTY', 'Set an XML attribute of the resource, like --set-parameter --element', {
    short: 'S',
    hidden: true,
    deprecated: true,
    ...COMMAND,
  }),

  move: flag(
    'Move the resource to the node given by -N, or off its current node. With -N, --force also bans it from its ' +
      'current node. The constraints last until --clear',
    { short: 'M', ...LOCATION },
  ),
  ban: flag('Ban the resource from the node given by -N (default: its current node) until --clear', {
    short: 'B',
    ...LOCATION,
  }),
  clear: flag('Clear move and ban constraints; filter by node with -N', {
    short: 'U',
    ...LOCATION,
  }),
  expired: flag('With --clear: only expired constraints', { short: 'e', ...LOCATION }),
  lifetime: value('TIMESPEC', 'How long a move or ban lasts, as an ISO 8601 duration', { short: 'u', ...LOCATION }),
  promoted: flag('Apply to the promoted role only (with --move, --ban, --clear, --locate)', {
    aliases: ['master'],
    ...LOCATION,
  }),

  delete: flag('Delete the resource from the CIB; requires -t', { short: 'D', ...ADVANCED }),
  fail: flag('Tell the cluster that the resource failed', { short: 'F', ...ADVANCED }),
  restart: flag(
    'Restart the resource and its dependents. This edits the CIB temporarily, so avoid other changes until it ' +
      'completes',
    ADVANCED,
  ),
  wait: flag(
    'Wait until the cluster is idle; with a command that changes it, such as --ban, after that change',
    ADVANCED,
  ),
  digests: flag(
    'Show the parameter digests used for change detection on the node given by -N; NAME=VALUE arguments override ' +
      'the configuration',
    ADVANCED,
  ),
  'force-demote': flag('Demote the resource on this host, bypassing the cluster', ADVANCED),
  'force-stop': flag('Stop the resource on this host, bypassing the cluster', ADVANCED),
  'force-start': flag('Start the resource on this host, bypassing the cluster', ADVANCED),
  'force-promote': flag('Promote the resource on this host, bypassing the cluster', ADVANCED),
  'force-check': optional('LEVEL', 'Check the state of the resource on this host; LEVEL is the check depth', {
    check: checkLevel,
    ...ADVANCED,
  }),

  node: value('NAME', 'Target node', {
    short: 'N',
    aliases: ['H', 'host-uname'],
    complete: 'node',
    ...ADDITIONAL,
  }),
  recursive: flag('Include colocated resources (with --set-parameter --meta, --constraints)', ADDITIONAL),
  'resource-type': value('ELEMENT', 'XML element type of the resource: primitive, group … (with -D)', {
    short: 't',
    ...ADDITIONAL,
  }),
  'parameter-value': value('PARAM', 'Value for -p', { short: 'v', ...ADDITIONAL }),
  meta: flag('Operate on a meta-attribute instead of a parameter', { short: 'm', ...ADDITIONAL }),
  utilization: flag('Operate on a utilization attribute instead of a parameter', { short: 'z', ...ADDITIONAL }),
  element: flag('Operate on an attribute of the XML element instead of a parameter', ADDITIONAL),
  operation: value('OPERATION', 'Operation to clean up (with -C -r)', {
    short: 'n',
    ...ADDITIONAL,
    complete: 'operation',
  }),
  interval: value('N', 'Interval of that operation, 0 if not given (with -C -r -n)', { short: 'I', ...ADDITIONAL }),
  class: value('CLASS', 'Agent class, such as ocf (with --validate)', { ...ADDITIONAL, complete: 'class' }),
  agent: value('AGENT', 'Agent type, such as IPaddr2 (with --validate)', { ...ADDITIONAL, complete: 'type' }),
  provider: value('PROVIDER', 'Agent provider, such as heartbeat (with --validate)', {
    ...ADDITIONAL,
    complete: 'provider',
  }),
  option: value('PARAM', 'A parameter as NAME=VALUE; may be repeated (with --validate, without -r)', {
    check: (text, option) => (/^[^=]+=/.test(text) ? undefined : unparsable(option)),
    ...ADDITIONAL,
  }),
  'set-name': value('ID', '(Advanced) Attribute set ID (with -p, -d)', { short: 's', ...ADDITIONAL, complete: 'set' }),
  nvpair: value('ID', '(Advanced) nvpair ID (with -p, -d)', { short: 'i', ...ADDITIONAL, complete: 'nvpair' }),
  timeout: value('N', '(Advanced) Timeout (with --restart, --wait, --force-*)', {
    short: 'T',
    check: checkTime,
    ...ADDITIONAL,
  }),
  all: flag('With --list-options, list advanced and deprecated options too (XML output always does)', ADDITIONAL),
  override: overrideOption(ADDITIONAL.group),
  force: flag(
    'Change the configuration even without quorum. With --ban, --delete and --set-property, also override errors',
    { short: 'f', ...ADDITIONAL },
  ),
  'pcs-in-place': flag('For pcs: a restart keeps the nodes and roles', { hidden: true }),
};

export type Name = keyof typeof OPTIONS;
