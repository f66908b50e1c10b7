import type { Option, OptionList } from './option.js';

/** The three parameters that override how a fence device runs one action. */
const forCommand = (command: string): Option[] => [
  {
    name: `pcmk_${command}_action`,
    type: 'string',
    default: command,
    advanced: true,
    short: `Agent action that replaces '${command}'`,
    long: `For a device that lacks '${command}' or has a more suitable action.`,
  },
  {
    name: `pcmk_${command}_timeout`,
    type: 'timeout',
    default: '60s',
    advanced: true,
    short: `Timeout for '${command}', overriding fencing-timeout`,
    long: `For a device that is much slower or faster than others at '${command}'.`,
  },
  {
    name: `pcmk_${command}_retries`,
    type: 'integer',
    default: '2',
    advanced: true,
    short: `Number of attempts at '${command}' within its timeout`,
    long: `A device that serves one connection at a time can fail because it is busy; '${command}' is then retried.`,
  },
];

/** Parameters that every fencing resource has, in the order in which they are listed. */
export const FENCING_PARAMETERS: OptionList = {
  agent: 'fence-attributes',
  short: 'Fencing resource common parameters',
  long: 'Parameters of every fencing resource. They are interpreted by the fencer, not by the agent.',
  options: [
    {
      name: 'pcmk_host_argument',
      type: 'string',
      advanced: true,
      short: 'Agent parameter that receives the fencing target',
      long:
        'Defaults to "port", or to "plug" if the agent has that parameter and not as a synonym of "port". ' +
        '"none" passes no extra parameter.',
    },
    {
      name: 'pcmk_host_map',
      type: 'string',
      short: 'Map of node names to device ports',
      long: 'In "node1:1;node2:2,3", node1 is port 1, node2 is ports 2 and 3.',
    },
    {
      name: 'pcmk_host_list',
      type: 'string',
      short: 'Nodes the device can fence',
      long:
        'Separated by commas: "node1,node2,node3". ' +
        'With a pcmk_host_check of "static-list", this or pcmk_host_map is required.',
    },
    {
      name: 'pcmk_host_check',
      type: 'select',
      values: ['dynamic-list', 'static-list', 'status', 'none'],
      short: 'Method for determining the targets of the device',
      long:
        '"dynamic-list" asks the device for a list, "static-list" reads pcmk_host_list, "status" asks the device ' +
        'about each node, "none" assumes it can fence any node. Defaults to "static-list" if pcmk_host_list or ' +
        'pcmk_host_map is set, otherwise "dynamic-list" or "status" if the device supports the list or status ' +
        'action, otherwise "none".',
    },
    {
      name: 'pcmk_delay_max',
      type: 'duration',
      default: '0s',
      short: 'Maximum random delay before fencing',
      long: 'A random part is added to pcmk_delay_base such that the sum stays below this.',
    },
    {
      name: 'pcmk_delay_base',
      type: 'string',
      default: '0s',
      short: 'Static delay before fencing',
      long:
        'Prevents a fence race between two nodes. Specify one delay for all targets, or one per node, as in ' +
        '"node1:1s;node2:5". pcmk_delay_max adds a random delay.',
    },
    {
      name: 'pcmk_action_limit',
      type: 'integer',
      default: '1',
      short: 'Limit on concurrent actions of the device',
      long: 'Has an effect only if concurrent-fencing is true; -1 means unlimited.',
    },
    ...['reboot', 'off', 'on', 'list', 'monitor', 'status'].flatMap(forCommand),
  ],
};
