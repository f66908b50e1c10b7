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

Names can be shortened to a unique prefix or abbreviation: cfg is configure, rsc is resource. Tab completes names, ids, attributes and values, or opens a menu of them; ? explains what may follow.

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
      '`verify` and `commit` validate the configuration against its schema and check its references. Errors block ' +
      'a commit; warnings do not.',
  },
  {
    name: 'CommandLine',
    summary: 'Command-line options',
    text: `  crm [OPTIONS] [COMMAND ...]

${optionsText()}`,
  },
];
