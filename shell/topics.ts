import { optionsText } from './options.js';

/** Help that belongs to no single command. */
export interface Topic {
  readonly name: string;
  /** One line. */
  readonly summary: string;
  readonly text: string;
}

export const TOPICS: readonly Topic[] = [
  {
    name: 'Interface',
    summary: 'Using the shell',
    text: `Commands are grouped in levels. Typing the name of a level enters it; \`up\` leaves it, \`cd\` changes to any level, and \`ls\` and \`help\` list its commands. A full path such as \`configure show\` runs the command without changing the level. The same words work as arguments of \`crm\` in a script.

Names can be shortened to a unique prefix or abbreviation: cfg is configure, rsc is resource. Tab completes names, ids, attributes and values, or opens a menu of them; ? explains what may follow. An unknown command or id is underlined, and the Right key accepts the grey suggestion from the history.

At the prompt, a command of another level runs if its name is unambiguous, \`crm COMMAND\` runs one from the top level, and \`COMMAND | PROGRAM\` pipes output to a program.

A line that ends in a backslash continues on the next line. Lines that begin with # are comments.`,
  },
  {
    name: 'Shadows',
    summary: 'Working on a copy of the configuration',
    text:
      'A shadow copy is a CIB in a file. `cib new NAME` copies the live CIB and switches to the copy; commands ' +
      'then apply to the copy, and the prompt shows its name. `cib status` shows what changed in the copy and in ' +
      'the cluster, `cib rebase` brings the copy up to date, `cib commit` merges its edits into the cluster, `cib ' +
      'use live` switches back.',
  },
  {
    name: 'Selections',
    summary: 'Naming several resources',
    text: `A command that names resources takes any number of these:

  web                    the object with that id
  shop-*, disk?          the objects whose ids match; quote a pattern in a Unix shell
  storage, tag:storage   the resources of a tag
  type:group             all objects of one kind

A change of several resources is one commit with one plan. If it is refused for one resource, none changes. \`expect\` takes one selector, and failover tests need ids.`,
  },
  {
    name: 'Times',
    summary: 'Times and durations',
    text: `A duration is written 30s, 5min, 1h30m, 2d or PT1H. A bare number is seconds, or minutes after confirm.

A time is one of

  2h, "2 hours ago", +2h       a distance from now
  14:30, 2pm                   a time of day
  friday, "fri 18:00"          a weekday
  today, "yesterday 06:50"     a nearby day, also tomorrow
  "Aug 23", 2026-08-23T14:30   a date

A time is local unless UTC or an offset follows the time of day. A day alone means its 00:00, but \`yesterday\` alone is 24 hours ago. A weekday must agree with a date.

In a history, 2h is two hours ago, a weekday is its latest occurrence, and a time of day is today's. For --at, all three lie ahead. As in crmsh, \`history limit\` and \`report\` read 30m as months and 2h as 02:00; write 30min and 2H there.

--since and --until filter \`cib log\`, \`resource logs\`, \`corosync log\`, \`lab logs\` and the lists of \`history\`. They apply to one line, where they replace \`history limit\`. After the keywords \`since\` and \`until\`, a time needs no quotes.`,
  },
  {
    name: 'RuleExpressions',
    summary: 'Rule expressions',
    text: `A rule is written

  rule [$id=<id>] [$role=<role>] [<score>:] <expression> [and|or <expression> ...]

and an expression is one of

  <attribute> [<type>:]<operator> <value>
  defined <attribute>
  not_defined <attribute>
  date lt <date>
  date gt <date>
  date in start=<date> end=<date>
  date in start=<date> <duration>
  date spec <parts>

Operators are lt, gt, lte, gte, eq and ne. The default score is inf. All expressions of a rule are joined by the same word, \`and\` or \`or\`.`,
  },
  {
    name: 'Resourcesets',
    summary: 'Resource sets in constraints',
    text: `Constraints on two resources also accept resource sets:

  order o1 Mandatory: a b ( c d ) e

A plain set is sequential. Parentheses mean sequential=false, and square brackets also mean require-all=false. A change of role or action begins a new set.`,
  },
  {
    name: 'AttributeListReferences',
    summary: 'Sharing a list of attributes',
    text:
      'Objects can share an attribute set: define it with `$id=<id>` and reference it with `$id-ref=<id>`. An ' +
      "object's ID refers to its first set of that type.",
  },
  {
    name: 'Checks',
    summary: 'Checks before a commit',
    text:
      '`verify` and `commit` validate the configuration against its schema, and check its references and ' +
      'settings. A new error blocks a commit unless it is forced; existing errors and warnings do not.',
  },
  {
    name: 'TimeoutFormulas',
    summary: 'How the timeouts of Corosync, SBD and fencing depend on each other',
    text: `Set-up and \`sbd configure\` derive these values, and \`cluster health\` reports a cluster whose timeouts are too short. All are in seconds; watchdog stands for SBD_WATCHDOG_TIMEOUT, or for the timeout in the header of an SBD disk.

Corosync's defaults, and the time until it reports a lost node:

  token in effect = token + (nodes - 2) * token_coefficient
  consensus = 1.2 * token in effect
  detection = token in effect + consensus

Disk-based SBD:

  msgwait >= 2 * watchdog
  fencing-timeout >= 1.2 * (msgwait + the agent's delay); set-up assumes 30

Diskless SBD:

  fencing-watchdog-timeout >= watchdog + max(watchdog, 10)
  fencing-timeout >= 1.2 * fencing-watchdog-timeout
  watchdog > sync_timeout of a quorum device; set-up adds 5

Set-up never chooses a fencing-timeout below 60. A virtual machine boots so fast that it must wait before it rejoins:

  SBD_DELAY_START = detection + msgwait + 30, with disks
  SBD_DELAY_START = detection + watchdog + max(watchdog, 10), without
  start timeout of sbd.service >= 1.2 * SBD_DELAY_START

To let the node with the resources win a fencing race, if fencing-race-delay is 0:

  priority-fencing-delay >= 2 * the longest delay of the devices`,
  },
  {
    name: 'CommandLine',
    summary: 'Command-line options',
    text: `  crm [OPTIONS] [COMMAND ...]

${optionsText()}

These also work anywhere in a line, and then apply to that line: --yes, --force, --dry-run, --wait, --if-plan,
--no-interrupt, --follow, --rollback-on-failure, --comment and -o FORMAT. A long option can be shortened.

With --host, the terminal, files, drafts and shadow copies are local, and everything about the cluster comes from that
node. A command that needs to run on a node is refused, with the ssh line for it.

To commit exactly what was reviewed, and to see it work:
  crm cib plan draft
  crm --if-plan ID --follow cib commit draft

The exit status is then 1 if the change was refused, and 3 if it was written but failed. To wait for less than an hour,
add -o core.idle_timeout=SECONDS.`,
  },
];
