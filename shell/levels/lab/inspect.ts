import { spawnSync } from 'node:child_process';
import { fstatSync, readlinkSync } from 'node:fs';
import { linesWithin } from '../../../lib/history/range.js';
import type { LabNodeStatus } from '../../../lib/lab/lab.js';
import { isReservedForScript, readIfReadable } from '../../../lib/os/fs/read.js';
import { list, maybe, object, oneOf, text } from '../../../lib/shape/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { many, nothing, optional, sequence, word } from '../../grammar/argument.js';
import { foreign } from '../../grammar/expectation.js';
import { isAtBound, withRange } from '../../grammar/time-range.js';
import { cutAtSecretCommand } from '../../input-mask.js';
import { type CommandResult, command } from '../../level.js';
import { failure } from '../../result.js';
import type { Session } from '../../session.js';
import { loadTables, table } from '../../terminal/table.js';
import { labMachine, labNode, openLab } from './open.js';

const line = ({ node, state, controller }: LabNodeStatus): string =>
  `${node}: ${state}${controller ? ` (${controller.state})` : ''}\n`;

const nodeTable = (nodes: readonly LabNodeStatus[]): string =>
  table(
    ['NODE', 'STATE', 'CONTROLLER', 'DC'],
    nodes.map(({ node, state, controller }) => [node, state, controller?.state ?? '-', controller?.dc ?? '-']),
  );

export const STATUS = command({
  name: 'status',
  summary: 'Show the status of the lab nodes',
  effect: 'reads',
  grammar: nothing,
  output: object({
    nodes: list(
      'node',
      object({
        node: text(),
        state: oneOf(['down', 'starting', 'frozen', 'running']),
        controller: maybe(object({ node: text(), state: text(), dc: maybe(text()) })),
      }),
    ),
  }),
  async run(_, session): Promise<CommandResult<{ readonly nodes: readonly LabNodeStatus[] }>> {
    await loadTables(session);
    const lab = openLab(session);
    const nodes = [...(await lab.status()), ...lab.remoteStatus()];
    return { value: { nodes }, onTerminal: () => nodeTable(nodes) };
  },
  render: { text: ({ nodes }) => nodes.map(line).join('') },
});

const SHELL_METACHARACTERS = /[\s=|&;<>()$`"'\\*?[\]{}~#!]/;

/** As with ssh, one argument may be a whole command line. */
const toArgv = (words: readonly string[], { env }: Session): readonly string[] => {
  const [first = env['SHELL'] || '/bin/sh', ...more] = words;
  return words.length === 1 && SHELL_METACHARACTERS.test(first) ? ['sh', '-c', first] : [first, ...more];
};

export const SH = command({
  name: 'sh',
  summary: 'Run a shell or a command on a lab node',
  help:
    'Without a command, starts a shell, which reads standard input if there is no terminal. A quoted command is ' +
    'run by a shell on the node. In a lab started with `up --netns`, `client` is an extra host on the same network.',
  examples: ['sh node1', 'sh node1 crm_mon -1', "sh node1 'pcs status | head -3'", 'sh client ping 192.0.2.1'],
  effect: 'operates',
  grammar: sequence({ node: labMachine, words: many(word(foreign('<command>'))) }),
  async run({ node, words }, session) {
    const lab = openLab(session);
    const program = toArgv(words, session);
    const { runInTerminal } = session.console;
    // process.cwd() would throw in a deleted directory.
    const [env = '', ...args] = lab.commandOn(node, program, readlinkSync('/proc/self/cwd'));
    const input = isReservedForScript(fstatSync(0)) ? 'ignore' : 'inherit';
    const status = runInTerminal
      ? await runInTerminal(env, args)
      : spawnSync(env, args, { stdio: [input, 'inherit', 'inherit'] }).status;
    return status === 0
      ? undefined
      : {
          ...failure(`lab: ${cutAtSecretCommand(program.join(' '))} exited with status ${status}`),
          status: status ?? 1,
        };
  },
});

const MAX_LOG_LINES = 100;

const LOG_NODE: Grammar<string | undefined> = {
  ...optional(labNode),
  read: (reader, session) => (isAtBound(reader) ? undefined : optional(labNode).read(reader, session)),
};

export const LOGS = command({
  name: 'logs',
  summary: 'Show the latest log lines of one node or all nodes',
  effect: 'reads',
  grammar: withRange(LOG_NODE, {}),
  output: object({ lines: list('line', text()) }),
  run({ input: node, range }, session): CommandResult<{ readonly lines: readonly string[] }> {
    const lab = openLab(session);
    const nodes = node === undefined ? lab.allNodes : [lab.check(node)];
    const limit = range.since === undefined ? MAX_LOG_LINES : Infinity;
    // A node that has never run has no log file.
    const logs = nodes.flatMap((one) => readIfReadable(lab.layout.logFile(one)) ?? []);
    const lines = logs.flatMap((log) => linesWithin(log.trimEnd().split('\n'), range, session.now()).slice(-limit));
    return { value: { lines: lines.sort().slice(-limit) } };
  },
  render: { text: ({ lines }) => lines.map((text) => `${text}\n`).join('') },
});
