import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { emptyCib } from '../../cib/document/empty.js';
import { describePatchset } from '../../cib/patch/describe.js';
import { diff } from '../../cib/patch/diff.js';
import { type Patchset, writePatchset } from '../../cib/patch/patchset.js';
import { fromSystemError } from '../../cib/result/error.js';
import { Element, Text } from '../../cib/xml/element.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { markEdited } from '../../lib/clients/cib/shadow.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { lastWins } from '../../lib/command/exclusive.js';
import { quoteWords } from '../../lib/command/quote.js';
import { maskedPatch } from '../../lib/editing/objects.js';
import { createShadow } from '../../lib/editing/shadow.js';
import { UsageError } from '../../lib/os/arguments/parse.js';
import { editorOf, userCommand } from '../../lib/os/processes/user-command.js';
import { element } from '../../lib/status/xml/make.js';

import { afterMerge, commit } from './commit.js';
import { type Name, OPTIONS } from './options.js';
import { failWith, forceRequired, prefixed, query, Run, type Value } from './run.js';

const exists = (file: string): boolean => statSync(file, { throwIfNoEntry: false }) !== undefined;

const alreadyExists = (run: Run): CommandResult<Value> =>
  forceRequired(run, `A shadow instance '${run.instance}' already exists`, 'shadow file', 'CANTCREAT');

async function create(run: Run, reset: boolean): Promise<CommandResult<Value>> {
  if (!run.args.has('force')) {
    if (reset) return forceRequired(run, 'The reset command overwrites the active shadow configuration', 'shadow file');
    if (exists(run.file)) return alreadyExists(run);
  }
  const fail = failWith(`Could not ${reset ? 'reset' : 'create'} the shadow instance '${run.instance}'`);
  await run.withRealCib(async (client) =>
    createShadow(run.store, client, await query(client), run.context.now()).catch(fail),
  );
  return enter(run, 'A new shadow instance was created. To begin using it');
}

async function createEmpty(run: Run): Promise<CommandResult<Value>> {
  if (!run.args.has('force') && exists(run.file)) return alreadyExists(run);
  const cib = emptyCib(run.args.value('validate-with'));
  await run.store
    .write(serializePretty(cib), undefined)
    .catch(failWith(`Could not create the shadow instance '${run.instance}'`));
  return enter(run, 'A new shadow instance was created. To begin using it', [
    `Created new ${cib.get('validate-with')} configuration`,
  ]);
}

/** Start a shell with the instance active, or print how to activate it. */
function enter(run: Run, prefix: string, notes: readonly string[] = []): CommandResult<Value> {
  const { context, instance } = run;
  const prompt = `shadow[${instance.slice(0, 40)}] # `;
  if (run.active === instance && context.env['PS1'] === prompt) return { value: { shows: 'nothing', notes } };
  const shell = context.env['SHELL'];
  if (run.args.has('batch') || shell === undefined) {
    const instruction = `${prefix}, enter the following into your shell:\n\texport CIB_shadow=${quoteWords([instance])}`;
    return { value: { shows: 'nothing', notes, instruction } };
  }
  const lines = [...notes, 'Setting up shadow instance', 'Press Ctrl+D to exit the crm_shadow shell'];
  if (context.format === 'text') context.write(`${lines.join('\n')}\n`);
  const args = /(^|\/)bash$/.test(shell) ? ['--norc', '--noprofile'] : [];
  const env = { ...context.env, PS1: prompt, CIB_shadow: instance } as NodeJS.ProcessEnv;
  const { error, status } = spawnSync(shell, args, { stdio: 'inherit', env });
  if (error) throw prefixed(`Failed to launch shell '${shell}'`, fromSystemError(error));
  return { value: { shows: 'nothing' }, exit: status ?? 'ERROR' };
}

async function remove(run: Run): Promise<CommandResult<Value>> {
  if (!run.args.has('force'))
    return forceRequired(run, 'The delete command removes the specified shadow file', 'shadow file');
  await run.store.delete().catch(failWith(`Could not remove shadow instance '${run.instance}'`));
  if (run.active !== run.instance) return { value: { shows: 'nothing' } };
  const inShell = run.context.env['PS1'] === `shadow[${run.instance.slice(0, 40)}] # `;
  const instruction = inShell
    ? 'Press Ctrl+D to exit the crm_shadow shell'
    : 'Remember to unset the CIB_shadow variable by entering the following into your shell:\n\tunset CIB_shadow';
  return { value: { shows: 'nothing', instruction } };
}

function edit(run: Run): CommandResult<Value> {
  run.mustExist();
  const editor = editorOf(run.context.env);
  if (!editor) return { exit: 'NOT_CONFIGURED', errors: [`${run.context.program}: No value for EDITOR defined`] };
  markEdited(run.file);
  const { error, status } = spawnSync(...userCommand(editor, run.file), { stdio: 'inherit' });
  if (error || status === 127 || status === 126) {
    const why = error ? fromSystemError(error).rc.description : 'No such file or directory';
    return {
      exit: 'OSFILE',
      errors: [`${run.context.program}: Could not invoke EDITOR (${editor} ${run.file}): ${why}`],
    };
  }
  return { value: { shows: 'nothing' }, exit: status ?? 'ERROR' };
}

async function showDiff(run: Run): Promise<CommandResult<Value>> {
  run.mustExist();
  const patch: Patchset = await run.withRealCib(async (client) => {
    const current = await query(client);
    return diff(current, (await afterMerge(run, client, current)) ?? (await run.read()));
  });
  if (patch.changes.length === 0) return { value: { shows: 'diff', instance: run.instance } };
  const patchset = serializePretty(writePatchset(patch));
  const lines = describePatchset(maskedPatch(patch, configuredSecrets(run.context.env)));
  // As with diff(1), a non-zero exit status means that there are differences.
  return { value: { shows: 'diff', instance: run.instance, diff: lines, patchset }, exit: 'ERROR' };
}

const RUNNERS = {
  which: (run) => ({ value: { shows: 'instance', instance: run.instance } }),
  file: (run) => ({ value: { shows: 'file', instance: run.instance, file: run.file } }),
  async display(run) {
    run.mustExist();
    return { value: { shows: 'content', instance: run.instance, content: serializePretty(await run.read()) } };
  },
  diff: showDiff,
  create: (run) => create(run, false),
  reset: (run) => create(run, true),
  'create-empty': createEmpty,
  commit,
  delete: remove,
  edit,
  switch(run) {
    run.mustExist();
    return enter(run, 'To switch to the named shadow instance');
  },
} satisfies Partial<Record<Name, (run: Run) => CommandResult<Value> | Promise<CommandResult<Value>>>>;

export const crmShadow = command<Value, typeof OPTIONS>({
  name: 'crm_shadow',
  ignored: (args) => lastWins(args, Object.keys(RUNNERS)),
  summary: 'try configuration changes on a copy of the CIB',
  usage: '<query>|<command>',
  description:
    'A shadow copy is a separate CIB in a file. While one is active (CIB_shadow names it), cibadmin, crm_resource ' +
    'and\n' +
    'the other tools read and change it instead of the live CIB. The cluster changes only when it is committed.',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'queries', title: 'Queries:', help: 'Show query help' },
    { id: 'commands', title: 'Commands:', help: 'Show command help' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  examples: [
    { text: "Create a copy of the cluster's configuration", command: 'crm_shadow --create test' },
    { text: 'Start from an empty configuration', command: 'crm_shadow --create-empty test' },
    { text: 'See what the copy would change', command: 'crm_shadow --diff' },
    {
      text: 'Review a commit, with the actions that it would cause',
      command: 'crm_shadow --commit test --merge --dry-run',
    },
    { text: "Merge the copy's edits into the cluster", command: 'crm_shadow --commit test --merge' },
    { text: "Commit the copy's edits, or restore a copy that has none", command: 'crm_shadow --commit test --force' },
    { text: 'Delete the copy', command: 'crm_shadow --delete test --force' },
  ],
  async run(args, context) {
    if (args.positional.length > 0) throw new UsageError(`non-option ARGV-elements: ${args.positional.join(' ')}`);
    const chosen = args.last(...(Object.keys(RUNNERS) as (keyof typeof RUNNERS)[]));
    if (!chosen) throw new UsageError('Must specify a query or command option');
    const misplaced = (['merge', 'dry-run', 'if-plan'] as const).find((name) => args.has(name));
    if (misplaced && (chosen.name !== 'commit' || args.has('all')))
      throw new UsageError(`--${misplaced} requires --commit and cannot be combined with --all`);
    const run = new Run(args, context, chosen.value);
    return RUNNERS[chosen.name](run);
  },
  render: {
    text: ({ shows, instance, file, content, diff, actions, notes = [], instruction }) => {
      const shown = { instance: [instance], file: [file], content: [content?.trimEnd()], diff, nothing: [] }[shows];
      const lines = [...notes, instruction, ...(shown ?? []), actions].filter((line) => line !== undefined);
      return lines.map((line) => `${line}\n`).join('');
    },
    xml: ({ instance, file, content, patchset, actions, instruction, shows, plan_id }) => {
      if (instruction !== undefined) return [new Element('instruction', {}, [new Text(instruction)])];
      if (shows === 'nothing') return [];
      const shadow = element('shadow', { instance, file, plan_id });
      if (content !== undefined) shadow.append(new Element('content', {}, [new Text(content, true)]));
      if (patchset !== undefined) shadow.append(new Element('xml-patchset', {}, [new Text(patchset, true)]));
      if (actions !== undefined) shadow.append(new Element('actions', {}, [new Text(actions, true)]));
      return [shadow];
    },
  },
});
