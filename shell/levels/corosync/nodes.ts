import { CibError } from '../../../cib/result/error.js';
import { parseDocument, writeDocument } from '../../../lib/corosync/document.js';
import { compareFile } from '../../../lib/hosts/compare.js';
import { configurationFile, readConfiguration } from '../../../lib/hosts/corosync/file.js';
import { runOperation, type Step } from '../../../lib/hosts/driver.js';
import { corosyncNodes } from '../../../lib/hosts/members.js';
import { writesConfiguration } from '../../../lib/hosts/protection/effects.js';
import { viewsOf } from '../../../lib/hosts/quorum.js';
import {
  COPYING_EDIT,
  checkEditedFile,
  lossByLoading,
  RELOADING_EDIT,
  reloadSteps,
} from '../../../lib/hosts/steps/configuration.js';
import { many, nothing } from '../../grammar/argument.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import { node } from '../arguments.js';
import { COMPARE_OPTIONS, COMPARISON_OUTPUT, COMPARISON_RENDERER, push } from '../cluster/files.js';
import { actsUnlessDry, DRY_RUN } from '../shared-options.js';
import { checkLocalFile, engineFor, saveLocalFile, withThisHost } from './operation.js';

/** The commands that copy, compare and reload corosync.conf. */

export const PUSH = command({
  name: 'push',
  summary: 'Copy the configuration to other nodes',
  help: 'Defaults to all other nodes. A file that Corosync would not load is refused. Run `reload` afterwards to apply it.',
  examples: ['push', 'push beta gamma'],
  effect: actsUnlessDry,
  grammar: optionsAnd({ dryRun: DRY_RUN }, many(node)),
  skill: 'administrator',
  async run({ input, options: { dryRun } }, session) {
    const setup = await engineFor(session, dryRun);
    const text = writeDocument(readConfiguration(session.env));
    const nodes = input.length > 0 ? input : (await corosyncNodes(session)).filter((name) => name !== session.host);
    let result: CommandResult<never> = {};
    const run = async (): Promise<void> => {
      result = await push(session, configurationFile(session.env), nodes);
    };
    const plan = async (): Promise<Step[]> => {
      await checkLocalFile(setup);
      const loss = lossByLoading(await viewsOf(setup, [session.host]), text);
      if (loss !== undefined) setup.warn(loss);
      checkEditedFile(setup, text);
      const effect = writesConfiguration(nodes, text);
      return [{ name: 'push', title: `Copying corosync.conf to ${nodes.join(', ')}`, effect, run }];
    };
    await runOperation(setup, { name: 'push', nodes: withThisHost(session, nodes), plan, ...COPYING_EDIT });
    return result;
  },
});

export const RELOAD = command({
  name: 'reload',
  summary: 'Reload the Corosync configuration',
  help: 'Each node reloads its own file, so run `push` first. A reload that would cost quorum needs `crm --force`.',
  effect: actsUnlessDry,
  grammar: optionsAnd({ dryRun: DRY_RUN }, nothing),
  skill: 'administrator',
  async run({ options: { dryRun } }, session) {
    const setup = await engineFor(session, dryRun);
    const plan = async (): Promise<Step[]> => {
      await checkLocalFile(setup);
      return reloadSteps(setup, await viewsOf(setup, [session.host]), () => setup.hosts.reload(session.host));
    };
    // Locking only the local node needs no SSH, and still excludes other operations, since they lock every node.
    await runOperation(setup, { name: 'reload', nodes: withThisHost(session, []), plan, ...RELOADING_EDIT });
    return dryRun ? undefined : remarks('Corosync configuration reloaded on all nodes');
  },
});

export const PULL = command({
  name: 'pull',
  summary: 'Copy the configuration from another node',
  effect: 'acts',
  grammar: node,
  skill: 'administrator',
  async run(from, session): Promise<CommandResult<never>> {
    const path = configurationFile(session.env);
    const runner = await session.runner();
    const content = await runner.read(from, path);
    if (!content) throw new CibError('ENOENT', `Failed to retrieve ${path} from ${from}: No such file`);
    if ((await runner.read(undefined, path))?.equals(content)) return remarks('No change.');
    const text = content.toString('utf8');
    // Rejects a malformed file.
    parseDocument(text, `${from}:${path}`);
    await saveLocalFile(session, text);
    return remarks(`${path} copied from ${from}`);
  },
});

export const DIFF = command({
  name: 'diff',
  summary: 'Compare the configuration between nodes',
  help: 'Compares the local corosync.conf with that of each other node. `--checksum` shows only checksums.',
  examples: ['diff', 'diff --checksum', 'diff beta gamma'],
  effect: 'inspects',
  grammar: optionsAnd(COMPARE_OPTIONS, many(node)),
  run: async ({ options, input }, session) => ({
    value: await compareFile(session, configurationFile(session.env), input, options.checksum),
  }),
  output: COMPARISON_OUTPUT,
  render: COMPARISON_RENDERER,
});
