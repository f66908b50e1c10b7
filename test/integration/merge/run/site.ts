/** Runs commands through the product's front ends, in this process. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Element } from '../../../../cib/xml/element.js';
import { evaluate } from '../../../../cib/xpath/engine.js';
import { TOOLS } from '../../../../tools/registry.js';
import { invoke } from '../../../harness/invoke.js';
import { pcs } from '../../../harness/pcs.js';
import { type Bench, bench } from '../../../shell/harness.js';
import { State } from '../oracle/state.js';
import { type Command, UPGRADE } from './command.js';
import { type Daemon, START_MS, startDaemon } from './daemon.js';

export interface Outcome {
  readonly ok: boolean;
  readonly output: string;
}

/** A CIB as a user reaches it. */
export interface Place {
  run(command: Command, state?: State): Promise<Outcome>;
  read(): Promise<State>;
}

type Environment = Readonly<Record<string, string>>;

/** Every write of a CIB file is synced, which is free in memory. */
const MEMORY = '/dev/shm';

export class Site {
  readonly home = mkdtempSync(join(existsSync(MEMORY) ? MEMORY : tmpdir(), 'merge-'));
  private readonly daemonDirectory = join(this.home, 'daemon');
  private readonly shadows = join(this.home, 'shadows');
  private readonly common: Environment = {
    METRONOME_DIR: this.daemonDirectory,
    CIB_shadow_dir: this.shadows,
    HOME: this.home,
    OCF_ROOT: join(this.home, 'ocf'),
  };
  private running: Daemon | undefined;
  private session: Bench | undefined;
  /** What the user does in the editor. */
  private edit: (text: string) => string = (text) => text;

  /** The CIB file `name`, with this content. */
  file(name: string, content: State): Place {
    const path = join(this.home, `${name}.xml`);
    writeFileSync(path, content.xml);
    return this.place({ CIB_file: path }, path);
  }

  /** A CIB daemon with this content, instead of any earlier one. */
  async daemon(content: State): Promise<Place & Pick<Daemon, 'advance'>> {
    await this.close();
    this.running = await startDaemon(this.daemonDirectory, { 'cib.xml': content.xml });
    return { ...this.place({ CIB_file: '' }), advance: this.running.advance };
  }

  /** End the staged session and the daemon. */
  async close(): Promise<void> {
    await this.session?.session.disconnect();
    await this.running?.stop();
    this.session = undefined;
    this.running = undefined;
  }

  /** The shadow copy `s`, which `crm cib new s` has yet to create. */
  shadow(): Place {
    rmSync(this.shadows, { recursive: true, force: true });
    mkdirSync(this.shadows);
    return this.place({ CIB_file: '', CIB_shadow: 's' }, join(this.shadows, 'shadow.s'));
  }

  /** A session at the configure level on the CIB file `name` or else on the daemon. Its edits are staged. */
  async staged(name: string | undefined): Promise<Place> {
    const shell = this.shell({ CIB_file: name === undefined ? '' : join(this.home, `${name}.xml`) });
    this.session = shell;
    await shell.run('configure');
    const say = async (line: string) => ({ ok: await shell.run(line), output: shell.output() });
    return {
      run: async (command, state) => {
        const line = this.prepare(command, state);
        return line?.startsWith('crm configure ') ? say(line.replace('crm configure ', '')) : { ok: false, output: '' };
      },
      async read() {
        await shell.run('show xml');
        return new State(shell.stdout());
      },
    };
  }

  /** Run a command on a copy of a CIB; undefined if it fails. */
  readonly apply = async (state: State, command: Command): Promise<State | undefined> => {
    const place = this.file('scratch', state);
    return (await place.run(command, state)).ok ? place.read() : undefined;
  };

  /** The same configuration in the newest schema. */
  async upgraded(state: State): Promise<State> {
    return (await this.apply(state, UPGRADE)) ?? state;
  }

  async show(state: State, selector = ''): Promise<string> {
    return (await this.file('scratch', state).run({ line: `crm configure show ${selector}` })).output;
  }

  remove(): void {
    rmSync(this.home, { recursive: true });
  }

  private place(env: Environment, path?: string): Place {
    const run = async (command: Command, state?: State): Promise<Outcome> => {
      const line = this.prepare(command, state);
      return line === undefined ? { ok: false, output: 'no such element' } : this.execute(line, command.input, env);
    };
    const text = async () => (path ? readFileSync(path, 'utf8') : (await run({ line: 'cibadmin --query' })).output);
    return { run, read: async () => new State(await text()) };
  }

  /**
   * Fill in a command's placeholders and prepare its file and editor.
   * @returns undefined if a lookup finds nothing
   */
  private prepare({ line, input, newName = '' }: Command, state: State | undefined): string | undefined {
    const file = join(this.home, 'input');
    if (line.includes('{file}')) writeFileSync(file, `${input}\n`);
    this.edit = (text) => (input === undefined ? text.replace(/(?<= )\w+/, newName) : `${input}\n`);
    const xpath = /\{\{(.*?)\}\}/.exec(line)?.[1];
    const id = xpath === undefined ? '' : (evaluate((state as State).cib, xpath)[0] as Element | undefined)?.id;
    return id === undefined
      ? undefined
      : line.replace(`{{${xpath}}}`, id).replace('{new}', newName).replace('{file}', file);
  }

  /** `--force`, because there are no agents here to verify against, and nobody to answer questions. */
  private shell(env: Environment): Bench {
    const edit = (file: string) => writeFileSync(file, this.edit(readFileSync(file, 'utf8')));
    return bench(this.home, {
      cib: '',
      env: { ...this.common, ...env },
      options: { force: true },
      edit,
      now: START_MS,
    });
  }

  private async execute(line: string, stdin: string | undefined, env: Environment): Promise<Outcome> {
    const [program = '', ...args] = line.split(' ');
    if (program === 'crm') {
      const shell = this.shell(env);
      const ok = await shell.run(args.join(' '));
      await shell.session.disconnect();
      return { ok, output: shell.output() };
    }
    const world = { env: { ...this.common, ...env }, stdin: stdin ?? '', now: new Date(START_MS) };
    const file = env['CIB_shadow'] ? join(this.shadows, 'shadow.s') : env['CIB_file'];
    const { code, stdout, stderr } =
      program === 'pcs'
        ? await pcs([...(file ? ['-f', file] : []), ...args], world)
        : await invoke(await (TOOLS[program] as (typeof TOOLS)[string])(), args, world);
    return { ok: code === 0, output: stdout + stderr };
  }
}
