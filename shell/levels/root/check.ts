import { list, maybe, number, object, oneOf, text } from '../../../lib/shape/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { FILE } from '../../grammar/expectation.js';
import { type GivenOptions, withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import type { SourceFinding } from '../../source/check.js';
import { VAR_OPTION } from '../variable-option.js';

export const SNAPSHOT_OPTION = {
  flags: ['--snapshot'],
  value: 'FILE',
  nonEmpty: true,
  expectation: FILE,
  summary: "Take the agents' metadata, the nodes and the schema from this snapshot",
} as const;

export const VARS_OPTION = {
  flags: ['--vars'],
  value: 'FILE',
  many: true,
  nonEmpty: true,
  expectation: FILE,
  summary: `Replace \${NAME} by its value in this .env file; repeatable, and the later file wins`,
} as const;

const OPTIONS = {
  strict: { flags: ['--strict'], summary: 'Fail for warnings too' },
  snapshot: SNAPSHOT_OPTION,
  vars: VARS_OPTION,
  var: VAR_OPTION,
} as const;
const WORDS = withOptions(OPTIONS, FILE);

const GRAMMAR: Grammar<GivenOptions<typeof OPTIONS>> = {
  usage: '[--strict] [--snapshot <file>] [--vars <file>] [--var <name>=<value>] <path> [<path> ...]',
  options: OPTIONS,
  read(reader, session) {
    const given = WORDS.read(reader, session);
    return given.words.length > 0 ? given : reader.fail('Expected a file or a directory');
  },
};

export const CHECK = command({
  name: 'check',
  later: true,
  summary: 'Check configuration files, without a cluster',
  help:
    'Reports the findings of a commit that need no running cluster, as FILE:LINE:COLUMN: error: message. The files make one ' +
    'configuration, as for `configure apply`. A directory stands for its *.crm files, and - for standard input. Of a ' +
    'file named *.test, the syntax of its failover tests is checked. The exit status is 1 if there is an error. ' +
    'Common mistakes are printed as notes, which do not change it.\n\n' +
    "It needs no cluster and no root, and runs nothing but agents' meta-data action. An agent that is not installed " +
    'is named as not checked. With --snapshot, or with CIB_file set, the agents, the nodes and the schema are those of ' +
    "a `snapshot`, and an agent or a Pacemaker option that its cluster lacks is a warning. The file of one service is then checked together with the snapshot's other objects, as for `apply` with a selector. Files count as a whole configuration instead if they have a property or a fence device, or define more than half of the snapshot's primitives. The names of nodes are checked only if the snapshot or the files define nodes.\n\n" +
    `With --vars, \${NAME} in a word stands for its value in a file of NAME=value lines, and $\${ for a literal \${. ` +
    'A value cannot add words or be a keyword, and an undefined name is an error.\n\n' +
    'For a running cluster, see `verify`, `configure verify` and `cluster health`.',
  examples: [
    'check cluster.crm',
    'check cluster.crm failover.test',
    'check --strict --snapshot cluster.xml cluster.crm',
  ],
  effect: 'reads',
  grammar: GRAMMAR,
  output: list(
    'finding',
    object({
      file: text(),
      line: number(),
      column: number('From 1, in UTF-16 code units'),
      endLine: number(),
      endColumn: number('The column after the word at fault'),
      severity: oneOf(['error', 'warning', 'note']),
      code: text('As in the reference of findings'),
      message: text(),
      replacement: maybe(text('What was probably meant in that place')),
      source: maybe(text('The line of the file')),
    }),
  ),
  async run({ options, words }, session): Promise<CommandResult<SourceFinding[] | string>> {
    const { checkFiles, findingsText } = await import('../../source/check.js');
    const { readVariables } = await import('../../source/variable-files.js');
    const offline = session.fork();
    if (options.snapshot) offline.env['CIB_file'] = options.snapshot;
    const findings = await checkFiles(offline, words, await readVariables(options.vars, options.var));
    const failed = findings.some(({ severity }) => severity === 'error' || (options.strict && severity === 'warning'));
    if (session.options.format !== 'text') return { value: findings, failed, reason: 'invalid' };
    return {
      value: findingsText(findings, session, false),
      onTerminal: () => findingsText(findings, session, true),
      failed,
    };
  },
});
