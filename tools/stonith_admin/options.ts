import { overrideOption } from '../../lib/command/override.js';
import { flag, value } from '../../lib/os/arguments/option.js';

const DEFINITION = { group: 'definition' } as const;
const QUERIES = { group: 'queries' } as const;
const FENCE = { group: 'fence' } as const;
const ADDITIONAL = { group: 'additional' } as const;

const checkInteger = (text: string, option: string): string | undefined =>
  /^[-+]?\d+$/.test(text) ? undefined : `Cannot parse integer value “${text}” for ${option}`;

const checkNameValue = (text: string): string | undefined =>
  /^[^=]+=./s.test(text) ? undefined : `Invalid option: -o ${text}: Bad name/value pair given`;

export const OPTIONS = {
  quiet: flag('Reduce output', { short: 'q' }),

  register: value('DEVICE', 'Register a device; requires --agent, accepts --option and --env-option', {
    short: 'R',
    ...DEFINITION,
  }),
  deregister: value('DEVICE', 'Unregister a device', { short: 'D', ...DEFINITION, complete: 'device' }),
  'register-level': value(
    'TARGET',
    'Register a fencing level for a node, @PATTERN or ATTRIBUTE=VALUE; requires --index and --device',
    { short: 'r', ...DEFINITION, complete: 'node' },
  ),
  'deregister-level': value('TARGET', 'Unregister a fencing level; requires --index', {
    short: 'd',
    ...DEFINITION,
    complete: 'node',
  }),

  list: value('HOST', 'List the devices that can fence a host', { short: 'l', complete: 'node', ...QUERIES }),
  'list-registered': flag('List the registered devices', { short: 'L', ...QUERIES }),
  'list-installed': flag('List the installed fence agents', { short: 'I', ...QUERIES }),
  'list-targets': value('DEVICE', 'List the targets of a device', { short: 's', ...QUERIES, complete: 'device' }),
  metadata: flag('Show the metadata of an agent; requires --agent', { short: 'M', ...QUERIES }),
  query: value('DEVICE', 'Check the state of a device', { short: 'Q', ...QUERIES, complete: 'device' }),
  history: value(
    'NODE',
    "Show the last fencing of a node, or of all ('*'); -V shows the full history and pending actions",
    {
      short: 'H',
      complete: 'node',
      ...QUERIES,
    },
  ),
  last: value('NODE', 'Show when a node was last fenced', { short: 'h', complete: 'node', ...QUERIES }),
  validate: flag('Validate device parameters; requires --agent, accepts --option and --env-option', {
    short: 'K',
    ...QUERIES,
  }),

  fence: value('HOST', 'Fence a host', { short: 'F', complete: 'node', ...FENCE }),
  unfence: value('HOST', 'Unfence a host', { short: 'U', complete: 'node', ...FENCE }),
  reboot: value('HOST', 'Reboot a host', { short: 'B', complete: 'node', ...FENCE }),
  confirm: value('HOST', 'Manually confirm that a host is down', {
    short: 'C',
    complete: 'node',
    ...FENCE,
  }),

  cleanup: flag('Clear the fencing history (with --history)', { short: 'c', ...ADDITIONAL }),
  broadcast: flag('Synchronize the history from all nodes (with --history)', { short: 'b', ...ADDITIONAL }),
  agent: value('AGENT', 'Fence agent to use, such as fence_ipmilan', {
    short: 'a',
    ...ADDITIONAL,
    complete: 'fence-agent',
  }),
  option: value('NAME=VALUE', 'Device parameter; may be repeated', {
    short: 'o',
    check: checkNameValue,
    ...ADDITIONAL,
  }),
  'env-option': value('NAME', 'Parameter whose value is in the environment as OCF_RESKEY_NAME', {
    short: 'e',
    ...ADDITIONAL,
  }),
  tag: value('TAG', 'Tag that identifies this request in the logs', { short: 'T', ...ADDITIONAL }),
  device: value('DEVICE', 'Device of a level; with --validate, the one whose secrets to use', {
    short: 'v',
    ...ADDITIONAL,
    complete: 'device',
  }),
  index: value('LEVEL', 'Level of the topology, 1 to 9', { short: 'i', check: checkInteger, ...ADDITIONAL }),
  timeout: value('SECONDS', 'Timeout in seconds (default: 120)', { short: 't', check: checkInteger, ...ADDITIONAL }),
  delay: value('SECONDS', 'Fencing delay; -1 disables the configured delays', {
    short: 'y',
    check: checkInteger,
    ...ADDITIONAL,
  }),
  override: overrideOption(ADDITIONAL.group),
  force: flag('Confirm a node that is unknown, or fence while CIB_shadow or CIB_file is set', ADDITIONAL),
  'as-node-id': flag('Interpret the node as a Corosync node ID (with --last)', { short: 'n', ...ADDITIONAL }),
  tolerance: value('SECONDS', 'Skip fencing if the same action succeeded within this time', ADDITIONAL),
} as const;

/** If several commands are given, the last one in this list wins. */
export const COMMANDS = [
  'validate',
  'list-installed',
  'list-registered',
  'register',
  'query',
  'deregister',
  'list-targets',
  'list',
  'metadata',
  'reboot',
  'fence',
  'unfence',
  'confirm',
  'last',
  'history',
  'register-level',
  'deregister-level',
] as const;

export type CommandName = (typeof COMMANDS)[number];
