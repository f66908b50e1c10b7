import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Comparison, compareFile } from '../../../lib/hosts/compare.js';
import { pushFile } from '../../../lib/hosts/copy.js';
import { configurationFile } from '../../../lib/hosts/corosync/file.js';
import { nodeError, onEach } from '../../../lib/hosts/fanout.js';
import { clusterNodes, otherNodes } from '../../../lib/hosts/members.js';
import { flag, list, number, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { many, sequence, word } from '../../grammar/argument.js';
import { FILE, free } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { type Command, type CommandResult, command, type Message } from '../../level.js';
import type { Session } from '../../session.js';
import { NODE } from '../arguments.js';

/** Commands and files on several nodes. */

const RUNS = list('run', object({ node: text(), status: number('Exit status'), stdout: text(), stderr: text() }));
type NodeRun = ValueOf<typeof RUNS>[number];

export const RUN: Command = command({
  name: 'run',
  summary: 'Run a command on nodes',
  help: 'Defaults to all nodes. The command runs in a shell on each node; quote it if it contains spaces.',
  examples: ['run uptime', "run 'systemctl status corosync' alpha"],
  effect: 'acts',
  printsData: true,
  grammar: sequence({ line: word(free('<command>')), nodes: many(word(NODE)) }),
  skill: 'expert',
  async run({ line, nodes }, session): Promise<CommandResult<NodeRun[]>> {
    const runner = await session.runner();
    // Refuse to run on a removed node, which still has its SSH keys: `clusterNodes` throws there.
    if (!existsSync(configurationFile(session.env))) await clusterNodes(session);
    const targets = nodes.length > 0 ? nodes : await clusterNodes(session);
    const results = await onEach(targets, (node) =>
      runner.run(node === session.host ? undefined : node, ['sh', '-c', line]),
    );
    return {
      value: results.flatMap((result) => (result.ok ? [{ node: result.node, ...result.value }] : [])),
      messages: results.flatMap((result): Message[] => {
        if (!result.ok) return [{ level: 'error', text: nodeError(result.node, result.error) }];
        const { status, stdout, stderr } = result.value;
        const text = `[${result.node}]: rc=${status}\n${stdout}\n${stderr}`.trimEnd();
        return status === 0 ? [] : [{ level: 'error', text }];
      }),
      failed: results.some((result) => !result.ok || result.value.status !== 0),
    };
  },
  output: RUNS,
  render: {
    text: (runs: readonly NodeRun[]) =>
      runs
        .filter(({ status }) => status === 0)
        .map(({ node, stdout }) => `INFO: [${node}]\n${stdout === '' ? '' : `${stdout.trimEnd()}\n`}`)
        .join(''),
  },
});

/** Copies a file to nodes, and reports the result for each. */
export async function push(session: Session, path: string, nodes: readonly string[]): Promise<CommandResult<never>> {
  const results = await pushFile(session, path, nodes);
  return {
    messages: results.map(
      (result): Message =>
        result.ok
          ? { level: 'info', text: result.node }
          : { level: 'error', text: `Failed to push ${path} to ${result.node}: ${result.error.message}` },
    ),
    failed: results.some(({ ok }) => !ok),
  };
}

export const COPY = command({
  name: 'copy',
  summary: 'Copy a file or directory to other nodes',
  help: 'Keeps the path and permissions. Defaults to all other nodes.',
  examples: ['copy /etc/hosts', 'copy /etc/drbd.conf beta'],
  effect: 'acts',
  grammar: sequence({ path: word(FILE), nodes: many(word(NODE)) }),
  run: async ({ path, nodes }, session) =>
    push(session, resolve(path), nodes.length > 0 ? nodes : await otherNodes(session)),
});

export const COMPARE_OPTIONS = { checksum: { flags: ['--checksum'], summary: 'show only checksums' } } as const;

export const COMPARISON_OUTPUT = object({
  path: text(),
  text: text('Unified diff, or rows of a checksum table'),
  same: flag('The file is identical on all nodes'),
});

export const COMPARISON_RENDERER = { text: ({ text }: Comparison): string => text };

export const DIFF = command({
  name: 'diff',
  summary: 'Compare a file between nodes',
  help:
    'Compares the local file with its copy on each other node. If only other nodes are specified, compares the ' +
    'first two. `--checksum` shows only checksums.',
  examples: ['diff /etc/hosts', 'diff /etc/hosts --checksum', 'diff /etc/hosts beta gamma'],
  effect: 'inspects',
  grammar: optionsAnd(COMPARE_OPTIONS, sequence({ path: word(FILE), nodes: many(word(NODE)) })),
  run: async ({ options, input: { path, nodes } }, session) => ({
    value: await compareFile(session, resolve(path), nodes, options.checksum),
  }),
  output: COMPARISON_OUTPUT,
  render: COMPARISON_RENDERER,
});
