import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { emptyCib } from '../cib/document/empty.js';
import { isSameConfiguration } from '../cib/merge/configuration.js';
import { describePatchset } from '../cib/patch/describe.js';
import { diff } from '../cib/patch/diff.js';
import { type Patchset, writePatchset } from '../cib/patch/patchset.js';
import { CibError, fromSystemError, isUnreadableInput } from '../cib/result/error.js';
import { Element, Text } from '../cib/xml/element.js';
import { parseDocument } from '../cib/xml/parse.js';
import { serializePretty } from '../cib/xml/serialize.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { forced } from '../lib/clients/cib/forced.js';
import { openCib } from '../lib/clients/cib/open.js';
import { markEdited, shadowFile } from '../lib/clients/cib/shadow.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { configuredSecrets } from '../lib/command/crm-conf.js';
import { lastWins } from '../lib/command/exclusive.js';
import { mayLackQuorum, overrideOf, overrideOption } from '../lib/command/override.js';
import { quoteWords } from '../lib/command/quote.js';
import type { Verification } from '../lib/editing/checks.js';
import { EXIT_CHANGES, hasImpact, type Impact, impactText } from '../lib/editing/impact.js';
import { maskedPatch } from '../lib/editing/objects.js';
import { Branch, createShadow, mergeOf, replacementBy, type Shadow, ShadowStore } from '../lib/editing/shadow.js';
import type { Plan, Transaction, TransactionSettings } from '../lib/editing/transaction.js';
import { replacing } from '../lib/editing/workspace.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { type Args, UsageError } from '../lib/os/arguments/parse.js';
import { readText } from '../lib/os/fs/text.js';
import { editorOf, userCommand } from '../lib/os/processes/user-command.js';
import { element } from '../lib/status/xml/make.js';
import { refuseFindings } from './gated.js';

/** The result of a query or command. */
interface Value {
  /** `nothing` for commands, as opposed to queries. */
  readonly shows: 'instance' | 'file' | 'content' | 'diff' | 'nothing';
  readonly instance?: string;
  readonly file?: string;
  /** XML text of the shadow copy. */
  readonly content?: string;
  /** The differences from the cluster's CIB, as text. */
  readonly diff?: readonly string[];
  /** The differences as a patchset. Only a plan masks its secrets: programs must be able to apply that of --diff. */
  readonly patchset?: string;
  /** The actions that a commit would cause, as text. */
  readonly actions?: string;
  /** The same as data. */
  readonly impact?: Impact;
  /** For --if-plan. */
  readonly plan_id?: string;
  /** Shown only in text output. */
  readonly notes?: readonly string[];
  /** What to do next. */
  readonly instruction?: string;
}

const OPTIONS = {
  which: flag('Print the name of the active shadow copy', { short: 'w', group: 'queries' }),
  display: flag('Print the active shadow copy', { short: 'p', group: 'queries' }),
  diff: flag('Print what a commit of the active shadow copy would change', { short: 'd', group: 'queries' }),
  file: flag('Print the path of the active shadow copy', { short: 'F', group: 'queries' }),
  create: value('name', "Create a shadow copy of the cluster's configuration", { short: 'c', group: 'commands' }),
  'create-empty': value('name', 'Create a shadow copy with an empty configuration; see --validate-with', {
    short: 'e',
    group: 'commands',
  }),
  commit: value(
    'name',
    'Commit the shadow copy to the cluster; needs --merge, or --force, which replaces the configuration unless the copy has a base and edits',
    {
      short: 'C',
      group: 'commands',
      complete: 'shadow',
    },
  ),
  delete: value('name', 'Delete the shadow copy', { short: 'D', group: 'commands', complete: 'shadow' }),
  edit: flag('Open the active shadow copy in $EDITOR', { short: 'E', group: 'commands' }),
  reset: value('name', 'Reset the shadow copy to the live CIB; needs --force', {
    short: 'r',
    group: 'commands',
    complete: 'shadow',
  }),
  switch: value('name', '(Advanced) Make this the active shadow copy', {
    short: 's',
    group: 'commands',
    complete: 'shadow',
  }),
  override: overrideOption('additional'),
  force: flag('(Advanced) Allow overwriting or deleting data', { short: 'f', group: 'additional' }),
  merge: flag("With --commit: merge the copy's edits and keep the cluster's newer changes; fail on a conflict", {
    group: 'additional',
  }),
  'dry-run': flag('With --commit: only show the changes, findings and actions; exit with 2 if there are changes', {
    group: 'additional',
  }),
  'if-plan': value('id', 'With --commit: commit only if the plan has this id, which --dry-run prints', {
    group: 'additional',
  }),
  batch: flag('(Advanced) Do not start a shell', { short: 'b', group: 'additional' }),
  all: flag('(Advanced) With --commit: the whole CIB, status included', { short: 'a', group: 'additional' }),
  'validate-with': value('schema', '(Advanced) Schema for --create-empty', {
    short: 'v',
    group: 'additional',
    complete: 'schema',
  }),
} as const;

type Name = keyof typeof OPTIONS;

/** One invocation: its shadow instance and options. */
class Run {
  readonly active: string | undefined;

  constructor(
    readonly args: Args<Name>,
    readonly context: Context,
    readonly named: string | undefined,
  ) {
    this.active = context.env['CIB_shadow'];
  }

  /** The instance named on the command line, or else the active instance. */
  get instance(): string {
    const instance = this.named ?? this.active;
    if (instance === undefined) throw new CibError('ENXIO', 'No active shadow configuration defined');
    return instance;
  }

  get file(): string {
    return shadowFile(this.instance, this.context.env);
  }

  /** Connect to the real CIB, ignoring the active shadow copy. */
  async withRealCib<T>(use: (client: CibClient) => Promise<T>): Promise<T> {
    const { CIB_shadow: _, ...env } = this.context.env;
    let client: CibClient;
    try {
      client = await openCib(env, this.context.program, undefined, { warn: this.context.warn });
    } catch (error) {
      throw prefixed('Could not connect to CIB', error);
    }
    try {
      return await use(mayLackQuorum(isForced(this.args), env) ? forced(client) : client);
    } finally {
      await client.close();
    }
  }

  get store(): ShadowStore {
    return new ShadowStore(this.instance, this.context.env);
  }

  /** @throws CibError if there is no such shadow copy */
  mustExist(): void {
    try {
      statSync(this.file);
    } catch (error) {
      throw prefixed(`Could not access shadow instance '${this.instance}'`, fromSystemError(error));
    }
  }

  async read(): Promise<Element> {
    return this.parsing(async () => parseDocument(await readText(this.file)));
  }

  readWithBase(): Promise<Shadow> {
    return this.parsing(() => this.store.read());
  }

  private async parsing<T>(read: () => Promise<T>): Promise<T> {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof CibError) || !(error.code === 'bad_xml' || isUnreadableInput(error)))
        throw fromSystemError(error);
      const where = { ...error.place, file: this.file };
      throw new CibError('no_input', `Could not parse XML from input file '${this.file}'`, {}, [
        new CibError('bad_xml', error.message, where).located,
      ]);
    }
  }
}

function prefixed(message: string, error: unknown): CibError {
  if (!(error instanceof CibError)) throw error;
  const reason = error.code === 'EPROTONOSUPPORT' ? error.located : error.rc.description;
  return new CibError(error.code, `${message}: ${reason}`);
}

const failWith =
  (message: string) =>
  (error: unknown): never => {
    throw prefixed(message, error);
  };

async function query(client: CibClient): Promise<Element> {
  const { output } = await client.call({ operation: 'query' }).catch(failWith('Could not query the non-shadow CIB'));
  return output as Element;
}

/** The error for a destructive command that lacks --force. */
function forceRequired(
  run: Run,
  reason: string,
  what: 'cluster' | 'shadow file',
  exit: CommandResult<Value>['exit'] = 'USAGE',
): CommandResult<Value> {
  const other =
    exit === 'USAGE' && run.active !== undefined && run.active !== run.instance
      ? `.\nAdditionally, the supplied shadow instance (${run.instance}) is not the same as the active one (${run.active})`
      : '';
  const message = `${reason}${other}.\nTo prevent accidental destruction of the ${what}, the --force flag is required in order to proceed.`;
  return { exit: exit as 'USAGE', errors: [`${run.context.program}: ${message}`] };
}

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

async function commit(run: Run): Promise<CommandResult<Value>> {
  if (run.args.has('dry-run')) return plan(run);
  if (run.args.has('merge') || run.args.has('if-plan')) return commitVerified(run);
  if (!run.args.has('force')) {
    const result = forceRequired(run, 'The commit command overwrites the active cluster configuration', 'cluster');
    // A script that works on CIB files gets exactly Pacemaker's message.
    if (run.context.env['CIB_file'] && !run.context.terminal) return result;
    const advice = "To commit only the copy's edits and keep everyone else's changes, use --merge instead.";
    return { ...result, errors: [...(result.errors ?? []), advice] };
  }
  run.mustExist();
  const fail = failWith(`Could not commit shadow instance '${run.instance}' to the CIB`);
  const { Conflicting } = await import('../lib/editing/workspace.js');
  const { warnings } = await run.withRealCib(async (client) => {
    const shadow = await run.readWithBase();
    const verified = async (verdict: Verification): Promise<void> => {
      await refuseFindings(verdict, run.context, undefined);
      // On files, it is as silent as Pacemaker's.
      if (client.backend === 'live')
        for (const { text } of verdict.findings) run.context.warn(`${run.context.program}: warning: ${text}\n`);
    };
    return replacement(run, client, shadow)
      .then((transaction) => transaction.commit({ verified }))
      .catch((error: unknown) => {
        if (error instanceof Conflicting) run.context.warn(error.details.map((line) => `${line}\n`).join(''));
        return fail(error);
      });
  });
  return committed(run, warnings);
}

/** Without --merge, --force is required, and so overrides nothing. */
const isForced = (args: Run['args']): boolean => args.has('force') && args.has('merge');

const settingsFor = ({ context, args, instance }: Run, checks: TransactionSettings['checks']): TransactionSettings => ({
  now: () => context.now(),
  env: context.env,
  ifPlan: args.value('if-plan'),
  checks,
  acceptsErrors: isForced(args),
  removal: { waiter: context },
  advice: `Resolve the conflicts with: crm cib rebase ${instance}`,
});

/** Pacemaker's scripts have no other commit than with --force, so that does not mean to revert a colleague's change. */
async function mergedByForce(shadow: Shadow, client: CibClient): Promise<Branch | undefined> {
  const isUsable = client.backend === 'live' && !shadow.damage && shadow.cib.child('configuration');
  const branch = isUsable ? await Branch.open(shadow, client) : undefined;
  return branch?.isBackup ? undefined : branch;
}

async function replacement(run: Run, client: CibClient, shadow: Shadow): Promise<Transaction> {
  const { Transaction } = await import('../lib/editing/transaction.js');
  const { toolChecks } = await import('../lib/editing/checks.js');
  const checks = toolChecks(run.context.env, client.backend === 'live' ? 'push' : 'file');
  const isWhole = run.args.has('all');
  const branch = isWhole ? undefined : await mergedByForce(shadow, client);
  const change = branch ? mergeOf(branch) : await replacementBy(shadow, client, isWhole);
  return new Transaction(client, change, settingsFor(run, checks));
}

/** The commit that the options select; without --force, a merge. */
async function verifiedCommit(run: Run, client: CibClient): Promise<Transaction> {
  const [{ Transaction }, { defaultChecks }] = await Promise.all([
    import('../lib/editing/transaction.js'),
    import('../lib/editing/checks.js'),
  ]);
  const shadow = await run.readWithBase();
  const { env } = run.context;
  if (run.args.has('force') && !run.args.has('merge')) return replacement(run, client, shadow);
  return new Transaction(client, mergeOf(await Branch.require(shadow, client)), settingsFor(run, defaultChecks(env)));
}

async function commitVerified(run: Run): Promise<CommandResult<Value>> {
  run.mustExist();
  const { isRefused, PlanRefused } = await import('../lib/editing/transaction.js');
  let lines: string[] = [];
  try {
    const { warnings } = await run.withRealCib(async (client) =>
      (await verifiedCommit(run, client)).commit({
        verified(verdict) {
          const { violations, findings, refusals } = verdict;
          lines = [...violations, ...findings].map(({ text }) => text);
          if (!isRefused(verdict, isForced(run.args))) return;
          const advice = refusals.length > 0 ? `; ${overrideOf(refusals)} commits anyway` : '';
          throw new CibError('schema_validation', `Verification failed${advice}`, {}, lines);
        },
        planned(impact) {
          if (hasImpact(impact)) run.context.warn(impactText(impact));
        },
      }),
    );
    return committed(run, [...lines, ...warnings]);
  } catch (error) {
    if (!(error instanceof PlanRefused)) throw error;
    return {
      value: await planValue(run, error.plan),
      exit: 'ERROR',
      errors: [`${run.context.program}: ${error.message}`],
    };
  }
}

async function planValue({ instance }: Run, { diff, impact, id }: Plan): Promise<Value> {
  const { diffLines } = await import('../lib/editing/transaction.js');
  const lines = diffLines(diff);
  const identified = { shows: 'diff', instance, ...(id && { plan_id: id }) } as const;
  if (!diff || lines.length === 0) return { ...identified, diff: ['Nothing to change.'] };
  return {
    ...identified,
    diff: lines,
    patchset: serializePretty(writePatchset(diff.patch())),
    ...(impact && { actions: impactText(impact).trimEnd(), impact }),
  };
}

async function plan(run: Run): Promise<CommandResult<Value>> {
  run.mustExist();
  const { context } = run;
  const { errorOf, planIdText } = await import('../lib/editing/transaction.js');
  const planned = await run.withRealCib(async (client) => (await verifiedCommit(run, client)).plan());
  const { verdict, warnings, id } = planned;
  committed(run, [...warnings, ...[...verdict.violations, ...verdict.findings].map(({ text }) => text)]);
  const refusal = planned.refusal ?? planned.objection;
  const error = refusal && errorOf(refusal);
  const errors = error && [`${context.program}: the commit would be refused: ${error.message}`, ...error.details];
  const value = await planValue(run, planned);
  if (value.patchset === undefined) return errors ? { exit: 'ERROR', errors } : { value };
  if (id && context.format === 'text') context.warn(planIdText(id, '--if-plan'));
  return errors ? { value, exit: 'ERROR', errors } : { value, exit: EXIT_CHANGES };
}

function committed({ context }: Run, warnings: readonly string[]): CommandResult<Value> {
  for (const warning of warnings) context.warn(`${context.program}: warning: ${warning}\n`);
  return { value: { shows: 'nothing' } };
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

/** The CIB after a commit of the copy, if that is merged. The copy wins a conflict, which the commit would refuse. */
async function afterMerge(run: Run, client: CibClient, current: Element): Promise<Element | undefined> {
  const branch = client.backend === 'live' ? await mergedByForce(await run.readWithBase(), client) : undefined;
  if (!branch) return undefined;
  for (const line of await branch.reconciler({}).conflicts(current))
    run.context.warn(`${run.context.program}: warning: conflict in ${line}\n`);
  const { cib } = await branch.reconciler({ prefer: 'mine' }).merge(current);
  if (isSameConfiguration(current, cib)) return current;
  const root = replacing(current, cib).cib.set('epoch', String(Number(current.get('epoch')) + 1));
  const schema = cib.get('validate-with');
  return (schema === undefined ? root : root.set('validate-with', schema)).set('num_updates', '0');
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
