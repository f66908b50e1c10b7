import { AsyncLocalStorage } from 'node:async_hooks';
import type { Sleep } from '../lib/clients/cib/changes.js';
import type { CibClient, LiveClient } from '../lib/clients/cib/client.js';
import { forced, noting } from '../lib/clients/cib/forced.js';
import { type Daemons, localDaemons } from '../lib/command/daemons.js';
import type { Workspace } from '../lib/editing/workspace/workspace.js';
import type { SetupContext, ToolRun } from '../lib/hosts/context.js';
import type { Login, Runner } from '../lib/hosts/runner.js';
import type { Answer } from './answer/answer.js';
import type { Draft } from './drafts/draft.js';
import type { StagedConflict } from './following.js';
import { throwIfInterrupted } from './interruption.js';
import type { Level, Message } from './level.js';
import type { Preferences } from './preferences/preferences.js';
import type { ParseContext } from './syntax/kind.js';
import type { Paint } from './syntax/paint.js';
import { isYesOrNo, yesOrNo } from './terminal/answers.js';
import type { Editor } from './terminal/editor/editor.js';

/** The other end of the conversation. */
export interface Console {
  out(text: string): void;
  err(text: string): void;
  /** Takes remarks for the user while `out` goes to a program. */
  aside?(text: string): void;
  /** Show a line of progress in place of the last one; an empty text erases it. Absent without a terminal. */
  progress?(text: string): void;
  /** Wait for yes or no. Absent if there is nobody to ask. */
  ask?(question: string): Promise<boolean>;
  /** Read a line; undefined at the end of input. Absent without a terminal. */
  prompt?(question: string): Promise<string | undefined>;
  /** Let another program have the terminal, and read `input` instead of keys; its exit status. Absent if there is none. */
  runInTerminal?(program: string, args: readonly string[], input?: string): Promise<number>;
  /** Lines of the screen, if there is one. */
  readonly rows?: number;
  /** Show a text by a pager. @returns false if that does not work */
  page?(pager: string, text: string): Promise<boolean>;
  /** How to mark what is printed. */
  paint: Paint;
  /** Messages get colours. */
  color: boolean;
  /** Mark it as the user wants from now on. @param display as `-D` says it @param colors by what they are for */
  style?(display: string, colors: (what: string) => string): void;
}

/** What the options of the command line ask for. */
export interface ShellOptions {
  /** Answer every question with yes, and go ahead where it would be refused. */
  readonly force: boolean;
  /** Answer every question with no. */
  readonly no: boolean;
  /** Wait until the cluster has settled after a change. */
  readonly wait: boolean;
  readonly format: 'text' | 'xml' | 'json';
  /** Tell what is done on the way. */
  readonly debug?: boolean;
  /** Show each line of a script before it is run, as crmsh does for its own tests. */
  readonly regression?: boolean;
  /** Directories of cluster scripts, separated by semicolons. */
  readonly scripts?: string | undefined;
  /** Report, or saved session, that the level history looks at. */
  readonly history?: string | undefined;
  /** The user's options, as set for this run: `section.name` and value. */
  readonly settings?: readonly (readonly [name: string, value: string])[];
}

/** What is outside this process, if it is not the real thing. */
export interface Outside {
  readonly runner?: Runner;
  readonly sleep?: Sleep;
  readonly daemons?: Daemons;
  /** Name of the node that coordinates the cluster. */
  coordinator?(): Promise<string | undefined>;
}

export type Environment = Record<string, string | undefined>;

const redirection = new AsyncLocalStorage<Console>();

/** Run something with another console. A command that Ctrl-C has left keeps it, and the next one does not get it. */
export const redirected = <T>(console: Console, act: () => T): T => redirection.run(console, act);

/** One run of the shell: where it is, on which CIB, and with whom it talks. */
export class Session implements SetupContext {
  readonly stack: Level[] = [];
  /** Line of the script being run; 0 if there is none. */
  line = 0;
  /** The name of the shadow copy was made up, and it goes when it is left. */
  temporaryShadow = false;
  /** Asks in the line editor, while that has the terminal. */
  prompter: ((question: string, isAnswer: (line: string) => boolean) => Promise<string>) | undefined;
  /** The line editor of an interactive shell. */
  editor: Editor | undefined;
  /** The errors reported for the line being run. */
  errors: string[] = [];
  /** A `commit` of the staged edits has failed, so only another `commit` or the user's answer may write them. */
  commitFailed = false;
  /** The next `workspace()` looks whether the cluster has changed. Set for each command. */
  mayBeStale = false;
  /** Where what is said about a line goes, if a program reads it. */
  answer: Answer | undefined;
  /** The arguments of the command being run, as the cluster's journal records them. */
  commandArguments: readonly string[] = [];
  /** Name of the command being run, with its levels, for messages. */
  command = '';
  /** What the command line asks for, and the user's options. */
  options: ShellOptions;
  private client: Promise<CibClient> | undefined;
  /** Callbacks for when the staged edits are committed, by subject. Discarded with the edits. */
  readonly onCommit = new Map<string, () => void>();
  private space: Workspace | undefined;
  private lastConflict: StagedConflict | undefined;
  private following: Promise<unknown> = Promise.resolve();
  private parseContextFor: ((workspace: Workspace) => ParseContext) | undefined;
  private chosen: Promise<Preferences> | undefined;

  constructor(
    readonly env: Environment,
    private readonly streams: Console,
    private readonly given: ShellOptions,
    readonly host: string,
    readonly now: () => Date,
    readonly outside: Outside = {},
  ) {
    this.options = given;
  }

  get console(): Console {
    return redirection.getStore() ?? this.streams;
  }

  /** A session at the top level that shares the user and the CIB, but not the staged edits. Disconnect it afterwards. */
  apart(): Session {
    const other = new Session({ ...this.env }, this.streams, this.given, this.host, this.now, this.outside);
    other.stack.push(...this.stack.slice(0, 1));
    other.options = this.options;
    other.chosen = this.chosen;
    other.prompter = this.prompter;
    other.editor = this.editor;
    return other;
  }

  get level(): Level {
    return this.stack.at(-1) as Level;
  }

  /** What the prompt calls the CIB at hand. */
  get cibName(): string {
    const shadow = this.env['CIB_shadow'];
    if (!shadow) return 'live';
    return this.temporaryShadow ? '@tmp@' : shadow;
  }

  get prompt(): string {
    const path = this.stack.slice(1).map(({ name }) => name);
    return `crm(${this.cibName}/${this.host})${path.join(' ')}# `;
  }

  /** The CIB that the environment names. */
  async cib(): Promise<CibClient> {
    throwIfInterrupted();
    // The command may start the cluster, and connect again.
    this.client ??= this.openCib({ ...this.env }).catch((error) => {
      this.client = undefined;
      throw error;
    });
    return this.options.force ? forced(await this.client) : this.client;
  }

  /** A shell goes on when the node is lost that it looked at the cluster from. */
  async openCib(env: Environment): Promise<CibClient> {
    const { openCib } = await import('../lib/clients/cib/open.js');
    const open = () => openCib(env, 'crm', undefined, { unchecked: true });
    const first = await open();
    if (first.backend !== 'live') return first;
    const { ReconnectingClient } = await import('../lib/clients/cib/reconnecting.js');
    const { watchingTrials } = await import('../lib/editing/trial/watch.js');
    const client = new ReconnectingClient(first as LiveClient, open as () => Promise<LiveClient>);
    // The event log keeps only two words, which for `cib undo` inside `configure` would not include the verb.
    const words = () => [...this.command.replace(/^configure\.(?=cib\.)/, '').split('.'), ...this.commandArguments];
    const subcommand = () => (this.prompter || this.line > 0 ? words().join(' ') : undefined);
    return watchingTrials(
      noting(client, () => ({ subcommand: subcommand() })),
      this.now,
      (text) => this.say('warning', text),
    );
  }

  /**
   * The user's options, read when first asked for; the defaults, after saying so, if their files cannot be understood.
   * @throws CibError `EINVAL` if those of the command line cannot
   */
  preferences(): Promise<Preferences> {
    this.chosen ??= import('./preferences/preferences.js').then(({ Preferences }) => {
      const loaded = Preferences.load(this.env, (fault) => this.say('error', fault.located));
      for (const [name, value] of this.given.settings ?? []) loaded.set(name, value);
      return loaded;
    });
    return this.chosen;
  }

  /** Do as the user's options say from now on; the command line goes first. @throws CibError those of `preferences` */
  async applyPreferences(): Promise<void> {
    const preferences = await this.preferences();
    const { force, wait, debug } = this.given;
    this.options = {
      ...this.given,
      force: force || preferences.isOn('core.force'),
      wait: wait || preferences.isOn('core.wait'),
      debug: debug === true || preferences.isOn('core.debug'),
    };
    this.console.style?.(preferences.get('color.style'), (what) => preferences.get(`color.${what}`));
    this.env['OCF_ROOT'] ||= preferences.get('path.ocf_root');
  }

  daemons(program: string): Daemons {
    return this.outside.daemons ?? localDaemons(this.env, program);
  }

  /** Programs and files of this node and of others. */
  async runner(login?: Login): Promise<Runner> {
    throwIfInterrupted();
    if (this.outside.runner) return this.outside.runner;
    const [{ runnerFor }, preferences] = await Promise.all([import('./ssh.js'), this.preferences()]);
    return runnerFor(this, preferences, login);
  }

  /** Run one of our tools in this process, on the CIB at hand. @throws CibError `ENOTSUP` if there is no such tool */
  async runTool(name: string, args: readonly string[]): Promise<ToolRun> {
    return (await import('./tool.js')).runTool(this, name, args);
  }

  /** Name of the node that coordinates the cluster; undefined if there is none, or no cluster. */
  async coordinator(): Promise<string | undefined> {
    if (this.outside.coordinator) return this.outside.coordinator();
    return (await import('../lib/hosts/controller.js')).lookUpDc(this);
  }

  async sleep(milliseconds: number, signal?: AbortSignal): Promise<void> {
    const sleep = this.outside.sleep ?? (await import('../lib/clients/cib/changes.js')).realSleep;
    throwIfInterrupted();
    await sleep(milliseconds, signal);
    throwIfInterrupted();
  }

  /**
   * The configuration being edited: the present one, with the staged edits on top unless they conflict with it.
   * @param showsConflicts false if the caller deals with `conflict` itself
   */
  async workspace({ showsConflicts = true } = {}): Promise<Workspace> {
    const { mayBeStale } = this;
    this.mayBeStale = false;
    const messages = mayBeStale ? await this.follow() : [];
    for (const { level, text } of showsConflicts || !this.conflict ? messages : []) this.say(level, text);
    if (!this.space) {
      const [client, { Workspace }] = await Promise.all([this.cib(), import('../lib/editing/workspace/workspace.js')]);
      this.space = await Workspace.open(client);
      await this.parseContextOf(this.space);
    }
    return this.space;
  }

  /** Rebase the open workspace on the cluster's configuration, one call at a time. @returns what to tell the user */
  follow(): Promise<Message[]> {
    const followed = this.following.then(async () => {
      const { space } = this;
      return space ? (await import('./following.js')).follow(this, space) : [];
    });
    this.following = followed.catch(() => undefined);
    return followed;
  }

  /** The conflict that keeps the staged edits from being rebased, if there is one. */
  get conflict(): StagedConflict | undefined {
    return this.lastConflict?.workspace === this.space ? this.lastConflict : undefined;
  }

  set conflict(conflict: StagedConflict | undefined) {
    this.lastConflict = conflict;
  }

  /** How to read crm syntax for the configuration being edited; undefined if none is. */
  get reading(): ParseContext | undefined {
    return this.space && this.parseContextFor?.(this.space);
  }

  /** How to read crm syntax for a configuration, as the user's options say. */
  async parseContextOf(workspace: Workspace): Promise<ParseContext> {
    if (this.parseContextFor) return this.parseContextFor(workspace);
    const [{ parseContextFor }, { providerOf }, preferences] = await Promise.all([
      import('./syntax/reading.js'),
      import('./complete/agents.js'),
      this.preferences(),
    ]);
    const modern = preferences.isOn('core.OCF_1_1_SUPPORT');
    this.parseContextFor = (of) => parseContextFor(of, (type) => providerOf(type, this.env), modern);
    return this.parseContextFor(workspace);
  }

  /** Take up edits that were made before. */
  async resume({ base, cib, changed, renames }: Draft): Promise<void> {
    const { Workspace } = await import('../lib/editing/workspace/workspace.js');
    this.space = Workspace.resumed(base, cib, changed, renames);
    await this.parseContextOf(this.space);
    for (const { level, text } of await this.follow()) this.say(level, text);
  }

  /** The same, if it is open. */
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
    this.onCommit.clear();
    this.space = undefined;
    this.commitFailed = false;
  }

  /**
   * Another CIB is meant from now on. Edits that are not committed go with it.
   * @throws CibError if that has something else in the places that were edited; nothing has changed then
   */
  async useShadow(name: string | undefined): Promise<void> {
    const before = this.env['CIB_shadow'];
    await this.following;
    const edits = this.space?.isChanged ? this.space : undefined;
    const { commitFailed } = this;
    await this.switchTo(name);
    if (!edits) return;
    try {
      const { reapplyEdits } = await import('../lib/editing/workspace/commit.js');
      this.space = await reapplyEdits(edits, (await this.workspace()).base);
    } catch (error) {
      await this.switchTo(before);
      this.space = edits;
      throw error;
    } finally {
      this.commitFailed = commitFailed;
    }
  }

  private async switchTo(name: string | undefined): Promise<void> {
    await this.disconnect();
    this.env['CIB_shadow'] = name;
    this.dropWorkspace();
  }

  async disconnect(): Promise<void> {
    const client = this.client;
    this.client = undefined;
    await client?.then(
      (open) => open.close(),
      () => undefined,
    );
  }

  say(level: Message['level'], text: string): void {
    if (level === 'error') this.errors.push(text);
    if (this.answer) {
      this.answer.messages.push({ level, text });
      return;
    }
    const name = level.toUpperCase();
    const color = { error: 31, warning: 33, info: 32 }[level];
    const label = this.console.color ? `\u001b[${color}m${name}\u001b[0m` : name;
    const line = this.line > 0 ? `${this.line}: ` : '';
    // Remarks belong to what a person reads; where a program reads, they must not get in between.
    if (level === 'info') this.narrate(`${label}: ${line}${text}\n`);
    else this.console.err(`${label}: ${line}${text}\n`);
  }

  /** Tell what is done, to who wants to know. */
  debug(text: string): void {
    if (this.options.debug) this.console.err(`DEBUG: ${text}\n`);
  }

  /** Show a person something while a command is at work; it is no part of the answer that a program reads. */
  narrate(text: string): void {
    const { out, err, aside = out } = this.console;
    (this.options.format === 'text' ? aside : err)(text);
  }

  /** Yes or no; --force and --no answer by themselves, and without a terminal it is no. */
  async ask(question: string): Promise<boolean> {
    if (this.options.force) {
      this.say('info', `${question} [YES]`);
      return true;
    }
    const { prompter } = this;
    const text = `${question.replace(/\?\s*$/, '')} (y/n)? `;
    if (this.options.no || !this.canAsk) {
      if (this.answer) this.say('info', `${question} [NO]`);
      return false;
    }
    if (!prompter) return this.console.ask?.(text) ?? false;
    for (;;) {
      const answer = yesOrNo(await prompter(text, isYesOrNo));
      if (answer !== undefined) return answer;
    }
  }

  /** Ask for one of some words, or its beginning. @returns undefined if the user aborts */
  async choose<Word extends string>(question: string, words: readonly Word[]): Promise<Word | undefined> {
    const isAnswer = (line: string) => [...words, 'abort'].some((each) => each.startsWith(line.trim().toLowerCase()));
    for (;;) {
      const answer = (await (this.prompter ?? this.console.prompt)?.(question, isAnswer))?.trim().toLowerCase();
      if (answer === '') continue;
      // The line editor answers `n` at the end of input.
      if (answer === undefined || answer === 'n' || 'abort'.startsWith(answer)) return undefined;
      const word = words.find((each) => each.startsWith(answer));
      if (word) return word;
    }
  }

  /** `--force` and `--no` mean that no question is asked, and neither implies a choice. */
  get canChoose(): boolean {
    return (this.prompter ?? this.console.prompt) !== undefined && !this.options.force && !this.options.no;
  }

  /** Output is text for a terminal, so it may differ from what scripts parse. */
  get isOnTerminal(): boolean {
    return this.console.rows !== undefined && this.options.format === 'text' && !this.options.regression;
  }

  /** There is somebody who can answer. */
  get canAsk(): boolean {
    return this.prompter !== undefined || this.console.ask !== undefined;
  }
}
