import { hostname } from 'node:os';
import { SECRET_NAMES } from '../cib/options/secrets.js';
import { secretValues } from '../lib/agents/secret-values.js';
import type { Sleep } from '../lib/clients/cib/changes.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { forced } from '../lib/clients/cib/forced.js';
import { obscuredNames } from '../lib/command/crm-conf.js';
import { type Daemons, localDaemons, NO_DAEMONS, refuseOutside } from '../lib/command/daemons.js';
import { mayLackQuorum, withOverrides } from '../lib/command/override.js';
import type { Workspace } from '../lib/editing/workspace.js';
import type { SetupContext, ToolRun } from '../lib/hosts/context.js';
import type { Login, Runner } from '../lib/hosts/runner.js';
import { clusterNode } from '../lib/os/cluster-node.js';
import { withoutDomain } from '../lib/os/net/host-name.js';
import { type Audience, audienceOf } from './audience.js';
import { LineChange } from './change/steps.js';
import { connect } from './connection.js';
import type { Console } from './console.js';
import type { Draft } from './drafts/draft.js';
import { Previews } from './dry-run/previews.js';
import { allowanceOf, type Effect } from './effect.js';
import { InputMask } from './input-mask.js';
import { throwIfInterrupted } from './interruption.js';
import type { Level, Message } from './level.js';
import type { LineOptions } from './options.js';
import type { Preferences } from './preferences/preferences.js';
import { askYesOrNo } from './questions.js';
import type { StagedConflict } from './rebasing.js';
import { SessionOutput } from './session-output.js';
import { suppliedDaemons, suppliedRunner } from './supply.js';
import type { ParseContext } from './syntax/kind.js';
import type { Editor } from './terminal/editor/editor.js';

/** The command-line options. */
export interface ShellOptions {
  /** Answer every question with yes, and override safety checks. */
  readonly force: boolean;
  /** The codes of the findings to accept. */
  readonly overrides?: readonly string[];
  /** Answer every question with yes. `force` does that too. */
  readonly yes?: boolean;
  /** Answer every question with no. */
  readonly no: boolean;
  /** Commands change only copies of the CIBs, in memory. */
  readonly dryRun?: boolean;
  /** Wait until the cluster is idle after a change. */
  readonly wait: boolean;
  /** A script continues after an error. */
  readonly keepGoing?: boolean;
  /** Print the actions that a change causes, and a verdict. */
  readonly follow?: boolean;
  readonly rollbackOnFailure?: boolean;
  /** For how long a change that has worked is judged further. */
  readonly soakMs?: number | undefined;
  /** The shell command that must pass after a change. */
  readonly probe?: string | undefined;
  /** Wait for the end of a pending trial before a change. */
  readonly queue?: boolean;
  /** The id of the only plan that may be committed. */
  readonly ifPlan?: string | undefined;
  readonly noInterrupt?: boolean;
  /** For the journal. */
  readonly comment?: string | undefined;
  readonly format: 'text' | 'xml' | 'json';
  /** Print debug messages. */
  readonly debug?: boolean;
  /** `-R`. Only `transcript.ts` reads it. */
  readonly transcript?: boolean;
  /** Directories of cluster scripts, separated by semicolons. */
  readonly scripts?: string | undefined;
  /** The report or saved session that `history` reads. */
  readonly history?: string | undefined;
  /** The user's options, as set for this run: `section.name` and value. */
  readonly settings?: readonly (readonly [name: string, value: string])[];
}

/** Replacements for external dependencies, for the library and for tests. */
export interface Outside {
  /** For the journal. */
  commandLine?: string;
  /** The end of that line, if it can be masked only when the command writes. */
  restOfCommandLine?(): string;
  readonly cib?: () => Promise<CibClient>;
  readonly runner?: Runner;
  readonly sleep?: Sleep;
  readonly daemons?: Daemons;
  /** Completes a path on this host. */
  readonly files?: (partial: string) => string[];
  /** The name of the DC. */
  currentDc?(): Promise<string | undefined>;
}

export type Environment = Record<string, string | undefined>;

export const localHost = (env: Environment): string =>
  env['METRONOME_NODE'] ?? withoutDomain(clusterNode.remote?.hostName ?? hostname());

/** The state of one shell: its level, connections and staged edits. */
export class Session extends SessionOutput implements SetupContext {
  readonly stack: Level[] = [];
  /** The shadow copy has a generated name, and is deleted when the session leaves it. */
  temporaryShadow = false;
  /** Prompts through the line editor of an interactive shell. */
  prompter: ((question: string, isAnswer: (line: string) => boolean) => Promise<string>) | undefined;
  /** The line editor of an interactive shell. */
  editor: Editor | undefined;
  /** For a line that is typed in `configure`, and runs at the top level. */
  forkedFrom: Session | undefined;
  /** Why a `commit` has not written the staged edits. Then only another `commit` or the user's answer may. */
  commitWithheld: 'failed' | 'was a dry run' | 'did not follow `plan`' | undefined;
  /** The next `workspace()` checks whether the cluster has changed. Set for each command. */
  mayBeStale = false;
  /** What the current line has done to the cluster. */
  change = new LineChange();
  /** The current line was given inside `configure`, as opposed to entering it. */
  wasConfiguring = false;
  /** The arguments of the command being run, as the cluster's journal records them. */
  commandArguments = (): readonly string[] => [];
  /** The command-line options, combined with the user's preferences. */
  private processOptions: ShellOptions;
  /** crm's options that the current line gives. */
  lineOptions: LineOptions | undefined;
  /** Absent between lines. */
  lineAudience: Audience | undefined;
  /** That of the running command. Between commands, crm commits staged edits and follows changes. */
  effect: Effect = 'edits';
  /** Present in a dry run. */
  readonly previews: Previews | undefined;
  /** Knows the secrets of all input so far, and of the configuration. A restricted user cannot probe those of `cibsecret`. */
  mask = new InputMask(
    () => this.secretNames(),
    (part) => (this.env['CIB_user'] ? [] : secretValues(part, this.env)),
  );
  private secretNames = (): RegExp | undefined => SECRET_NAMES;
  /** The revision of the latest trial that it has committed. */
  latestTrial: string | undefined;
  private client: Promise<CibClient> | undefined;
  /** A remark on the statement at the prompt, which a mistake may yet keep from being staged. */
  remarkIfStaged: string | undefined;
  /** The edits that were committed to the shadow copy since it was selected, oldest first. */
  committedToCopy: readonly Workspace[] = [];
  private space: Workspace | undefined;
  private lastConflict: StagedConflict | undefined;
  private pendingRebase: Promise<unknown> = Promise.resolve();
  private parseContextFor: ((workspace: Workspace) => ParseContext) | undefined;
  private loadedPreferences: Promise<Preferences> | undefined;

  constructor(
    readonly env: Environment,
    streams: Console,
    private readonly given: ShellOptions,
    readonly host: string,
    readonly now: () => Date,
    readonly outside: Outside = {},
  ) {
    super(streams);
    this.processOptions = given;
    this.previews = given.dryRun ? new Previews() : undefined;
  }

  get options(): ShellOptions {
    return this.lineOptions ? { ...this.processOptions, ...this.lineOptions } : this.processOptions;
  }

  set options(options: ShellOptions) {
    this.processOptions = options;
  }

  /** A dry run shows only the plan of an edit, and gives it no daemons. */
  get isPreviewing(): boolean {
    return this.previews !== undefined && allowanceOf(this.effect).dryRun === 'previews';
  }

  async withEffect<T>(effect: Effect, action: () => Promise<T>): Promise<T> {
    const { effect: before, change } = this;
    this.effect = effect;
    try {
      return await action();
    } finally {
      // A cancelled command can end after the next line has begun.
      if (this.change === change) this.effect = before;
    }
  }

  /** A session at the top level that shares the user and the CIB, but not the staged edits. Disconnect it afterwards. */
  fork(options: Partial<ShellOptions> = {}): Session {
    const given = { ...this.given, ...this.lineOptions, ...options };
    const other = new Session({ ...this.env }, this.streams, given, this.host, this.now, this.outside);
    other.stack.push(...this.stack.slice(0, 1));
    other.options = { ...this.options, ...options };
    other.loadedPreferences = this.loadedPreferences;
    other.effect = this.effect;
    other.mask = this.mask;
    other.prompter = this.prompter;
    other.editor = this.editor;
    return other;
  }

  /** The session whose staged edits a question is about: this one, or the one whose prompt has forked it. */
  get stagingSession(): Session | undefined {
    return [this, this.forkedFrom].find((each) => each?.openWorkspace?.isChanged);
  }

  get level(): Level {
    return this.stack.at(-1) as Level;
  }

  /** The name of the current CIB in the prompt. */
  get cibName(): string {
    const shadow = this.env['CIB_shadow'];
    if (!shadow) return 'live';
    return this.temporaryShadow ? '@tmp@' : shadow;
  }

  get prompt(): string {
    const path = this.stack.slice(1).map(({ name }) => name);
    const cluster = clusterNode.remote?.clusterName;
    return `crm(${this.cibName}/${cluster ? `${cluster}@` : ''}${this.host})${path.join(' ')}# `;
  }

  /** The environment for the gate, with the overrides of the command line. */
  get gateEnv(): Environment {
    return withOverrides(this.env, this.options.overrides);
  }

  /** The CIB that the environment names. */
  async cib(): Promise<CibClient> {
    throwIfInterrupted();
    // Do not cache a failed connection: the command may start the cluster and then retry.
    this.client ??= this.openCib({ ...this.env }).catch((error) => {
      this.client = undefined;
      throw error;
    });
    return this.withQuorumOverride(await this.client);
  }

  /** Lets a client write without quorum, if the present options allow that. */
  withQuorumOverride(client: CibClient): CibClient {
    return mayLackQuorum(this.options.force, this.gateEnv) ? forced(client) : client;
  }

  /** The CIB that an environment names, or in a dry run its copy. */
  openCib(env: Environment, { warnsOfTrials = true } = {}): Promise<CibClient> {
    const open = () => connect(this, env, { warnsOfTrials });
    return this.previews?.open(env['CIB_shadow'], open, this.now) ?? open();
  }

  /**
   * The user's options, loaded lazily. An invalid file is reported, and the defaults apply.
   * @throws CibError `EINVAL` for an invalid option on the command line
   */
  preferences(): Promise<Preferences> {
    this.loadedPreferences ??= import('./preferences/preferences.js').then(({ Preferences }) => {
      const loaded = Preferences.load(
        this.env,
        (fault) => this.say('error', fault.located),
        (text) => this.say('warning', text),
      );
      for (const [name, value] of this.given.settings ?? []) loaded.override(name, value);
      this.secretNames = () => obscuredNames(loaded.get('core.obscure_pattern'));
      return loaded;
    });
    return this.loadedPreferences;
  }

  /**
   * Apply the user's options; command-line flags take precedence.
   * @throws CibError as `preferences` does
   */
  async applyPreferences(): Promise<void> {
    const preferences = await this.preferences();
    const { force, wait, keepGoing, debug } = this.given;
    this.options = {
      ...this.given,
      force: force || preferences.isOn('core.force'),
      wait: wait || preferences.isOn('core.wait'),
      keepGoing: keepGoing === true || preferences.isOn('core.keep_going'),
      debug: debug === true || preferences.isOn('core.debug'),
    };
    this.console.style?.(preferences.get('color.style'), (what) => preferences.get(`color.${what}`));
    this.env['OCF_ROOT'] ||= preferences.get('path.ocf_root');
  }

  daemons(program: string): Daemons {
    if (this.isPreviewing) return NO_DAEMONS;
    return suppliedDaemons(this, this.outside.daemons ?? localDaemons(this.env, program));
  }

  /** Runs programs and accesses files on any node. */
  async runner(login?: Login): Promise<Runner> {
    throwIfInterrupted();
    if (this.isPreviewing) return refuseOutside();
    if (clusterNode.remote)
      return suppliedRunner(this, async () => (await import('./remote/runner.js')).hostRunner(this));
    return suppliedRunner(
      this,
      async () => this.outside.runner ?? (await import('./ssh.js')).runnerFor(this, await this.preferences(), login),
    );
  }

  /**
   * Run one of our tools in this process, on the current CIB.
   * @throws CibError `ENOTSUP` if there is no such tool
   */
  async runTool(name: string, args: readonly string[]): Promise<ToolRun> {
    return (await import('./tool.js')).runTool(this, name, args);
  }

  /** The name of the DC; undefined without a DC or a cluster. */
  async currentDc(): Promise<string | undefined> {
    if (this.outside.currentDc) return this.outside.currentDc();
    return (await import('../lib/hosts/controller.js')).lookUpDc(this);
  }

  async sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
    const sleep = this.outside.sleep ?? (await import('../lib/clients/cib/changes.js')).realSleep;
    throwIfInterrupted();
    await sleep(milliseconds, signal);
    throwIfInterrupted();
  }

  /**
   * The current configuration with the staged edits applied. It is not rebased while the edits conflict.
   * @param showsConflicts false if the caller deals with `conflict` itself
   */
  async workspace({ showsConflicts = true } = {}): Promise<Workspace> {
    const { mayBeStale } = this;
    this.mayBeStale = false;
    const messages = mayBeStale ? await this.rebase() : [];
    for (const { level, text } of showsConflicts || !this.conflict ? messages : []) this.say(level, text);
    if (!this.space) {
      const [client, { Workspace }] = await Promise.all([this.cib(), import('../lib/editing/workspace.js')]);
      this.space = await Workspace.open(client);
      await this.parseContextOf(this.space);
    }
    return this.space;
  }

  /**
   * Rebase the open workspace on the cluster's configuration, one call at a time.
   * @returns messages for the user
   */
  rebase(): Promise<Message[]> {
    const rebased = this.pendingRebase.then(async () => {
      const { space } = this;
      return space ? (await import('./rebasing.js')).rebaseOnCluster(this, space) : [];
    });
    this.pendingRebase = rebased.catch(() => undefined);
    return rebased;
  }

  /** The conflict that keeps the staged edits from being rebased, if there is one. */
  get conflict(): StagedConflict | undefined {
    return this.lastConflict?.workspace === this.space ? this.lastConflict : undefined;
  }

  set conflict(conflict: StagedConflict | undefined) {
    this.lastConflict = conflict;
  }

  /** The parse context of the open workspace, if any. */
  get parseContext(): ParseContext | undefined {
    return this.space && this.parseContextFor?.(this.space);
  }

  /** The parse context of a workspace, which depends on the user's options. */
  async parseContextOf(workspace: Workspace): Promise<ParseContext> {
    if (this.parseContextFor) return this.parseContextFor(workspace);
    const [{ parseContextFor }, { providerOf }, preferences] = await Promise.all([
      import('./syntax/context.js'),
      import('./complete/agents.js'),
      this.preferences(),
    ]);
    const modern = preferences.isOn('core.OCF_1_1_SUPPORT');
    this.parseContextFor = (of) => parseContextFor(of, (type) => providerOf(type, this.env), modern);
    return this.parseContextFor(workspace);
  }

  /** Resume a saved draft. */
  async resume({ base, cib, changed, renames, claims = [] }: Omit<Draft, 'time'>): Promise<void> {
    const { Workspace } = await import('../lib/editing/workspace.js');
    this.space = Workspace.resumed(base, cib, changed, renames);
    for (const claim of claims) this.space.claim(claim);
    await this.parseContextOf(this.space);
    for (const { level, text } of await this.rebase()) this.say(level, text);
  }

  /** The workspace, if it is already open. */
  get openWorkspace(): Workspace | undefined {
    return this.space;
  }

  get isConfiguring(): boolean {
    return this.stack.some(({ name }) => name === 'configure');
  }

  /** Outside `configure`, every command sees the CIB as it is now. */
  dropStaleWorkspace(): void {
    if (!this.isConfiguring && !this.space?.isChanged) this.dropWorkspace();
  }

  dropWorkspace(): void {
    this.space = undefined;
    this.commitWithheld = undefined;
  }

  /**
   * Switch to a shadow copy or to the live CIB, carrying over the staged edits.
   * @throws CibError if they conflict with that CIB; the session is then unchanged
   */
  async useShadow(name: string | undefined): Promise<void> {
    const before = this.env['CIB_shadow'];
    await this.pendingRebase;
    const edits = this.space?.isChanged ? this.space : undefined;
    const { commitWithheld } = this;
    await this.switchTo(name);
    if (!edits) return;
    try {
      const { reapplyEdits } = await import('../lib/editing/workspace.js');
      this.space = await reapplyEdits(edits, (await this.workspace()).base);
    } catch (error) {
      await this.switchTo(before);
      this.space = edits;
      throw error;
    } finally {
      this.commitWithheld = commitWithheld;
    }
  }

  private async switchTo(name: string | undefined): Promise<void> {
    await this.disconnect();
    this.env['CIB_shadow'] = name;
    this.committedToCopy = [];
    this.dropWorkspace();
  }

  /** End the session. */
  async close(): Promise<void> {
    await this.disconnect();
    await this.previews?.close();
    const temporary = this.temporaryShadow && this.env['CIB_shadow'];
    if (!temporary) return;
    const { deleteIfUnedited } = await import('./levels/cib/shadow.js');
    await deleteIfUnedited(this, temporary).catch(({ message }: Error) => this.say('warning', message));
  }

  async disconnect(): Promise<void> {
    const client = this.client;
    this.client = undefined;
    await client?.then(
      (open) => open.close(),
      () => undefined,
    );
  }

  ask(question: string): Promise<boolean> {
    return askYesOrNo(this, question);
  }

  get audience(): Audience {
    return this.lineAudience ?? audienceOf(this);
  }

  get canAsk(): boolean {
    return this.audience.canAsk;
  }
}
