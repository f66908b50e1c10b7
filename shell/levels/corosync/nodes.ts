import { CibError } from '../../../cib/result/error.js';
import { parseDocument, writeDocument } from '../../../daemon/corosync/document.js';
import { configurationFile, readConfiguration, writeConfiguration } from '../../../tools/hosts/corosync/file.js';
import { rejectionOf } from '../../../tools/hosts/corosync/validate.js';
import { otherNodes } from '../../../tools/hosts/members.js';
import { many } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { node } from '../arguments.js';
import { COMPARISON_OUTPUT, compare, compared, comparison, push } from '../cluster/files.js';

/** corosync.conf of several nodes. */

export const PUSH = command({
  name: 'push',
  summary: 'Copy the configuration to other nodes',
  help: 'Defaults to all other nodes. A file that Corosync would not load is refused. Run `reload` afterwards to apply it.',
  examples: ['push', 'push beta gamma'],
  grammar: many(node),
  skill: 'administrator',
  async run(nodes, session) {
    const text = writeDocument(readConfiguration(session.env));
    const rejection = await rejectionOf(session, await session.runner(), undefined, text);
    if (rejection && !session.options.force) throw rejection;
    return push(session, configurationFile(session.env), nodes.length > 0 ? nodes : await otherNodes(session));
  },
});

export const PULL = command({
  name: 'pull',
  summary: 'Copy the configuration from another node',
  grammar: node,
  skill: 'administrator',
  async run(from, session): Promise<CommandResult<never>> {
    const path = configurationFile(session.env);
    const runner = await session.runner();
    const content = await runner.read(from, path);
    if (!content) throw new CibError('ENOENT', `Failed to retrieve ${path} from ${from}: No such file`);
    if ((await runner.read(undefined, path))?.equals(content)) return remarks('No change.');
    writeConfiguration(parseDocument(content.toString('utf8'), `${from}:${path}`), session.env);
    return remarks(`${path} copied from ${from}`);
  },
});

export const DIFF = command({
  name: 'diff',
  summary: 'Compare the configuration between nodes',
  help: 'Compares the local corosync.conf with that of each other node. `--checksum` shows only checksums.',
  examples: ['diff', 'diff --checksum', 'diff beta gamma'],
  grammar: compared,
  run: (words, session: Session) => compare(session, configurationFile(session.env), words),
  output: COMPARISON_OUTPUT,
  render: comparison,
});
