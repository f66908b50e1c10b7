/** How a terminal shows the help of the large levels: by task, with the everyday commands first. */

export interface HelpLayout {
  /** Replaces the level's own paragraph, if that would not leave room for all on a screen of 24 rows. */
  readonly lead?: string;
  readonly examples: readonly string[];
  /** The names of commands and levels, by heading. */
  readonly tasks: Readonly<Record<string, string>>;
  readonly legacy?: string;
}

export const HELP_LAYOUTS: Readonly<Record<string, HelpLayout>> = {
  root: {
    examples: ['get services', 'describe web', 'resource move web node2', 'node standby node1', 'help configure set'],
    tasks: {
      Everyday: 'status get describe watch resource node configure cib history',
      'Check and test': 'verify audit test expect lab',
      'Set up and maintain': 'cluster corosync sbd maintenance site ra script',
      'Files and reports': 'check fmt lsp snapshot report schema',
      Interface: 'web options',
    },
    legacy: 'cibstatus',
  },
  configure: {
    lead: 'Edits are staged until `commit`. `help COMMAND` explains a command.',
    examples: ['set web.monitor.timeout 60s'],
    tasks: {
      Everyday: 'show set edit delete diff plan verify undo commit',
      Resources: 'primitive group clone bundle rsc_template tag monitor ra',
      'Constraints and access': 'location colocation order rsc_ticket role acl_target',
      Cluster: 'property rsc_defaults op_defaults node fencing_topology alert',
      'Change objects': 'copy unset modgroup rename filter xpath xml assist erase',
      Inspect: 'get_property graph blame history simulate audit test rsctest',
      'Commits and files': 'confirm rollback resume cib apply load save schema upgrade',
    },
  },
  resource: {
    examples: ['why web', 'move web node2', 'clear web', 'cleanup web'],
    tasks: {
      Everyday: 'status why start stop restart move ban clear cleanup',
      'Placement, roles and maintenance': 'relocate promote demote maintenance manage unmanage',
      Settings: 'param meta utilization secret',
      Troubleshoot: 'logs failcount operations locate constraints scores refresh trace untrace',
    },
  },
  cluster: {
    examples: ['health', 'start --all', 'stop node2'],
    tasks: {
      Everyday: 'status health start stop restart unblock',
      'Set up': 'init join remove rename enable disable wait_for_startup',
      'Upgrade and test': 'patch upgrade downgrade migrate crash_test',
      'Work on several nodes': 'run copy diff',
      'Geo clusters': 'geo_init geo_join geo_init_arbitrator',
    },
  },
  cib: {
    examples: ['new draft', 'plan draft', 'commit draft'],
    tasks: {
      Everyday: 'new use list plan commit log undo restore',
      'Shadow copies': 'diff rebase reset delete export import',
      'Past changes': 'show confirm dismiss accept',
    },
    legacy: 'cibstatus',
  },
  history: {
    examples: ['incidents', 'why web', 'node node1'],
    tasks: {
      Everyday: 'incidents why events resource node log latest',
      'Select the data': 'source limit info refresh setnodes exclude detail session',
      Transitions: 'transitions transition peinputs show diff wdiff graph',
    },
  },
};

/** Each entry is in exactly one group: `More`, if the layout does not name it. */
export function groupedByTask<Entry extends { readonly name: string }>(
  { tasks, legacy = '' }: HelpLayout,
  entries: readonly Entry[],
): [heading: string, entries: Entry[]][] {
  const named = (names: string): Entry[] =>
    names.split(' ').flatMap((name) => entries.filter((each) => each.name === name));
  const headings = { ...tasks, More: '', Legacy: legacy };
  const placed = new Set(Object.values(headings).flatMap(named));
  return Object.entries(headings)
    .map(([heading, names]): [string, Entry[]] => [
      heading,
      heading === 'More' ? entries.filter((entry) => !placed.has(entry)) : named(names),
    ])
    .filter(([, members]) => members.length > 0);
}
