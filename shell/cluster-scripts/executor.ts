import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve as pathOf, relative } from 'node:path';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import { readPlainText } from '../../lib/os/fs/text.js';
import { writeDurably } from '../../lib/os/fs/write.js';
import { type Action, type ActionKind, commandsOf, expandTemplate, plainSettings } from './actions.js';
import type { Script } from './model.js';
import type { Resolved } from './parameters.js';
import type { Progress } from './progress.js';
import type { ScriptHost } from './run.js';
import { isYesValue } from './source.js';

export interface ActionResult {
  readonly ok: boolean;
  readonly output: string;
}

/** Actions that always run on the local node. */
const LOCAL: readonly ActionKind[] = ['validate', 'apply_local', 'report', 'cib', 'crm'];
/** Actions that need the script's files on all nodes. */
const NEEDS_FILES: readonly ActionKind[] = ['collect', 'apply', 'copy'];
const INPUT = 'script.input';

/** Executes a run's actions. Each node gets a working directory with the script's files and the results so far. */
export class Executor {
  private directory = join(tmpdir(), 'crm-tmp-script');
  private preparedNodes: readonly string[] = [];
  /** The parameter values, followed by each action's JSON results by node. */
  private data: unknown[];

  constructor(
    private readonly script: Script,
    private readonly resolved: Resolved,
    private readonly nodes: readonly string[],
    private readonly isDryRun: boolean,
    private readonly progress: Progress,
    private readonly host: ScriptHost,
  ) {
    this.data = [plainSettings(script, resolved)];
  }

  async prepare(actions: readonly Action[]): Promise<void> {
    if (this.isDryRun) return;
    const { directory: source } = this.script;
    this.directory = mkdtempSync(join(tmpdir(), 'crm-tmp-'));
    const wantsFiles = actions.some(({ kind }) => !['cib', 'crm', 'install', 'service'].includes(kind));
    if (!wantsFiles) return;
    if (source?.endsWith(`/${this.script.name}`)) cpSync(source, this.directory, { recursive: true });
    for (const name of existsSync(this.host.helpers) ? readdirSync(this.host.helpers) : []) {
      if (name.endsWith('.py')) cpSync(join(this.host.helpers, name), join(this.directory, name));
    }
    this.saveState(join(this.directory, INPUT));
    if (!actions.some(({ kind, nodes }) => NEEDS_FILES.includes(kind) || nodes === 'all')) return;
    for (const node of this.nodes.filter((name) => name !== this.host.self)) {
      await this.open(node);
      for (const file of filesIn(this.directory)) await this.send(node, file);
    }
  }

  /**
   * Creates the working directory on another node. It must be new: its name is visible locally, so another user could
   * create it first and have their files executed.
   * @throws CibError `EEXIST`
   */
  private async open(node: string): Promise<void> {
    if (node === this.host.self || this.preparedNodes.includes(node)) return;
    const command = ['mkdir', '-m', '700', this.directory];
    const { status, stderr } = await this.host.runner.run(this.addressOf(node), command);
    if (status !== 0) throw new CibError('EEXIST', `${node}: cannot create ${this.directory}: ${stderr.trim()}`);
    this.preparedNodes = [...this.preparedNodes, node];
  }

  async perform(action: Action): Promise<ActionResult> {
    try {
      return await this.dispatch(action);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      this.progress.error(this.host.self, error.message);
      return { ok: false, output: '' };
    }
  }

  /** Saves the results for the next single action or for helper programs. */
  saveState(file: string): void {
    try {
      writeDurably(file, JSON.stringify(this.data));
    } catch (error) {
      throw fromSystemError(error, `${file}: ${(error as Error).message}`);
    }
  }

  restore(file: string): void {
    try {
      const data: unknown = JSON.parse(readPlainText(file));
      if (Array.isArray(data)) this.data = data;
    } catch (error) {
      throw new CibError('ENOENT', `No state for action: ${(error as Error).message}`);
    }
  }

  async cleanUp(): Promise<void> {
    if (this.isDryRun) return;
    rmSync(this.directory, { recursive: true, force: true });
    for (const node of this.preparedNodes) {
      await this.host.runner.run(this.addressOf(node), ['rm', '-rf', this.directory]).catch(() => undefined);
    }
  }

  private dispatch(action: Action): Promise<ActionResult> {
    switch (action.kind) {
      case 'cib':
        return this.crm(action, 'load');
      case 'crm':
        return this.crm(action, 'run');
      case 'install':
        return this.runCommands(action, [installCommand(action.packages)], `install ${action.packages.join(' ')}`);
      case 'service':
        return this.runCommands(
          action,
          action.services.map(([name, state]) => serviceCommand(name, state)),
          action.services.map(([name, state]) => `systemctl ${state} ${name}`).join('; '),
        );
      case 'copy':
        return this.copy(action);
      case 'call':
        return action.value.startsWith('#!') ? this.callProgram(action) : this.call(action);
      default:
        return this.runHelper(action);
    }
  }

  /** A command that needs the script's files on other nodes must specify `nodes: all`. */
  private async call(action: Action): Promise<ActionResult> {
    if (!this.isDryRun) for (const node of this.targets(action)) await this.open(node);
    const command = `cd '${this.directory}' || exit; ${action.value}`;
    return this.runCommands(action, [['/bin/sh', '-c', command]], action.value);
  }

  /** Runs an inline program. */
  private async callProgram(action: Action): Promise<ActionResult> {
    const file = join(this.directory, 'call');
    const targets = this.isDryRun ? [] : this.targets(action);
    for (const node of targets) {
      await this.open(node);
      await this.host.runner.write(this.hostOf(node), file, `${action.value}\n`, 0o755);
    }
    return this.runCommands(action, [[file]], action.value);
  }

  private async crm(action: Action, how: 'run' | 'load'): Promise<ActionResult> {
    const file = join(this.directory, 'commands');
    const commands = commandsOf(action);
    if (this.isDryRun) {
      const force = action.force ? ' --force' : '';
      const verb = how === 'load' ? 'configure load update' : '-f';
      this.progress.command('localhost', `temporary file <<END\n${commands}\nEND\n`);
      this.progress.command('localhost', `crm --wait --no${force} ${verb} ${file}`);
      return { ok: true, output: '' };
    }
    writeFileSync(file, commands, { mode: 0o600 });
    const { ok, output } = await this.host.crm(how, file, action.force);
    if (!ok && output !== '') this.progress.error(this.host.self, output);
    return { ok, output: ok && how === 'run' ? output : '' };
  }

  private async copy(action: Action): Promise<ActionResult> {
    if (this.isDryRun) {
      this.progress.command(this.namesOf(action), `copy ${action.value} to ${action.to}`);
      return { ok: true, output: '' };
    }
    const from = pathOf(this.directory, action.value);
    if (!existsSync(from)) throw new CibError('ENOENT', `File not found: ${action.value}`);
    const { runner } = this.host;
    for (const node of this.targets(action)) {
      for (const file of statSync(from).isDirectory() ? filesIn(from) : [from]) {
        const to = file === from ? action.to : join(action.to, relative(from, file));
        const content = action.isTemplate
          ? expandTemplate(this.script, this.resolved, readPlainText(file))
          : readFileSync(file);
        await runner.write(this.hostOf(node), to, content, statSync(file).mode & 0o7777);
      }
    }
    return { ok: true, output: '' };
  }

  /** Runs one of the script's helper programs. Its output is JSON, except for a `report`. */
  private async runHelper(action: Action): Promise<ActionResult> {
    const isReport = action.kind === 'report';
    const targets = this.targets(action);
    if (!this.isDryRun) await this.sendResults(targets);
    const command = inDirectory(this.directory, `./${action.value}`);
    const found = await this.runOn(action, targets, ['/bin/sh', '-c', command], `./${action.value}`);
    if (!found || this.isDryRun) return { ok: found !== undefined, output: '' };
    if (isReport) return { ok: true, output: [...found.values()].join('').trimEnd() };
    const results = Object.fromEntries([...found].map(([node, text]) => [node, parsed(text)]));
    const local = LOCAL.includes(action.kind) ? Object.values(results)[0] : results;
    this.data.push(local ?? {});
    if (action.kind === 'validate' && typeof local === 'object') Object.assign(this.data[0] as object, local);
    return { ok: true, output: '' };
  }

  /** Sends the results so far to the nodes. */
  private async sendResults(targets: readonly string[]): Promise<void> {
    const file = join(this.directory, INPUT);
    this.saveState(file);
    for (const node of targets) {
      if (node !== this.host.self) await this.send(node, file);
    }
  }

  /** Copy a file to the same place on another node. */
  private send(node: string, file: string): Promise<void> {
    return this.host.runner.write(this.addressOf(node), file, readFileSync(file), statSync(file).mode & 0o7777);
  }

  private async runCommands(
    action: Action,
    commands: readonly (readonly string[])[],
    shown: string,
  ): Promise<ActionResult> {
    for (const command of commands) {
      const last = command === commands.at(-1);
      if (this.isDryRun && !last) continue;
      if (!(await this.runOn(action, this.targets(action), command, shown))) return { ok: false, output: '' };
    }
    return { ok: true, output: '' };
  }

  /** @returns stdout by node, or undefined after reporting a failure */
  private async runOn(
    action: Action,
    targets: readonly string[],
    command: readonly string[],
    shown: string,
  ): Promise<ReadonlyMap<string, string> | undefined> {
    if (this.isDryRun) {
      this.progress.command(this.namesOf(action), shown);
      return new Map();
    }
    const found = new Map<string, string>();
    let ok = true;
    const argv = this.needsSudo(action) ? ['sudo', ...command] : command;
    const limited = ['timeout', `${Number(this.resolved.common.timeout) || 600}`, ...argv];
    for (const node of targets) {
      const { status, stdout, stderr } = await this.host.runner.run(this.hostOf(node), limited);
      found.set(node, stdout);
      if (status === 0) continue;
      this.progress.error(node, `Error (${status}): ${stderr.trim() || stdout.trim()}`);
      ok = false;
    }
    return ok ? found : undefined;
  }

  private needsSudo({ kind, sudo, nodes }: Action): boolean {
    if (this.host.isRoot || !isYesValue(this.resolved.common.sudo)) return false;
    return kind === 'call'
      ? isYesValue(sudo) || nodes !== 'local'
      : ['apply', 'apply_local', 'install', 'service'].includes(kind);
  }

  private targets({ kind, nodes }: Action): readonly string[] {
    if (nodes === 'local' || LOCAL.includes(kind)) return [this.host.self];
    return nodes === '' || nodes === 'all' ? this.nodes : nodes.split(/[\s,]+/);
  }

  private namesOf(action: Action): string {
    if (action.nodes === 'local' || LOCAL.includes(action.kind)) return 'localhost';
    return action.nodes || 'all';
  }

  private hostOf = (node: string): string | undefined => (node === this.host.self ? undefined : this.addressOf(node));

  /** The SSH destination. */
  private addressOf(node: string): string {
    const { user, port } = this.resolved.common;
    const name = user ? `${user}@${node}` : node;
    return port ? `ssh://${name}:${port}` : name;
  }
}

const inDirectory = (directory: string, command: string): string => `cd '${directory}' && ${command}`;

function filesIn(directory: string): string[] {
  return readdirSync(directory, { recursive: true })
    .map((name) => join(directory, String(name)))
    .filter((path) => statSync(path).isFile());
}

function parsed(text: string): unknown {
  try {
    return text.trim() === '' ? {} : JSON.parse(text);
  } catch {
    throw new CibError('EINVAL', `invalid JSON: ${text.trim().split('\n')[0]}`);
  }
}

/** Package managers and their noninteractive install commands, in order of preference. */
const MANAGERS: readonly (readonly [program: string, install: string])[] = [
  ['zypper', 'zypper --non-interactive install'],
  ['dnf', 'dnf -y install'],
  ['apt-get', 'env DEBIAN_FRONTEND=noninteractive apt-get -y install'],
  ['yum', 'yum -y install'],
  ['pacman', 'pacman --noconfirm -S --needed'],
  ['apk', 'apk add'],
];

/** A command that installs packages with the node's package manager. */
function installCommand(packages: readonly string[]): readonly string[] {
  const branches = MANAGERS.map(
    ([program, install]) => `command -v ${program} >/dev/null 2>&1 && exec ${install} "$@"`,
  );
  return [
    '/bin/sh',
    '-c',
    [...branches, 'echo "no supported package manager found" >&2; exit 1'].join('\n'),
    'install',
    ...packages,
  ];
}

/** A command that brings a service into a state: start, stop, restart, enable, disable … */
function serviceCommand(name: string, state: string): readonly string[] {
  return [
    '/bin/sh',
    '-c',
    'command -v systemctl >/dev/null 2>&1 && exec systemctl "$2" "$1"; exec service "$1" "$2"',
    'service',
    name,
    state,
  ];
}
