import { appendFileSync, readFileSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { CibError } from '../../cib/result/error.js';
import type { Engine } from '../../lib/ipvs/engine.js';
import { systemNames } from '../../lib/ipvs/names.js';
import type { Environment } from '../../lib/os/environment.js';
import { type Running, runMachine } from '../../lib/os/machine.js';
import { startProgram } from '../../lib/os/processes/program.js';
import type { Clock } from '../../lib/os/time/clock.js';
import { runCheck } from './checks/run.js';
import { type Configuration, readConfiguration } from './configuration/configuration.js';
import { Director, type DirectorEffect, type DirectorEvent } from './core.js';
import { formatTime, type Write } from './log.js';
import { sendAlert } from './mail.js';
import { isInMaintenance } from './maintenance.js';
import { TableWriter } from './writer.js';

/** For `callback` and `fallbackcommand`. */
const COMMAND_TIMEOUT_MS = 60_000;

/**
 * Read a configuration file.
 * @throws CibError with the file and the line
 */
export async function loadConfiguration(file: string): Promise<{ text: string; configuration: Configuration }> {
  const text = await readFile(file, 'utf8').catch(({ message }: Error) => {
    throw new CibError('EIO', message, { file });
  });
  try {
    return { text, configuration: await readConfiguration(text, systemNames) };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    throw new CibError(error.code, error.message, { ...error.place, file }, error.details);
  }
}

/** Performs the state machine's effects for one configuration file. */
export class DirectorDriver {
  private readonly running: Running<DirectorEvent>;
  private readonly writer: TableWriter;
  private text = '';
  private modified = 0;
  private configuration: Configuration | undefined;
  /** Fallback commands run one at a time, so that a `stop` cannot overtake its `start`. */
  lastCommand = Promise.resolve();
  private end = () => {};
  /** Resolves when the director has stopped and cleaned up the table. */
  readonly ended = new Promise<void>((resolve) => {
    this.end = resolve;
  });

  constructor(
    private readonly file: string,
    private readonly engine: Engine,
    private readonly clock: Clock,
    private readonly log: Write,
    private readonly env: Environment,
    /** Starts, reloads and stops the instances that `execute` names. */
    private readonly others: (action: 'start' | 'reload' | 'stop', names: readonly string[]) => void,
    private readonly onConfigure: (configuration: Configuration) => void,
  ) {
    this.writer = new TableWriter(engine, ({ message }) => {
      log(`Could not update the virtual server table: ${message}`);
      // Another program may have changed the table
      this.readTable('table');
    });
    this.running = runMachine(new Director(), clock, (effect) => this.execute(effect));
  }

  /**
   * Resolves when the table has been written.
   * @throws CibError
   */
  async start(text: string, configuration: Configuration): Promise<void> {
    this.modified = statSync(this.file).mtimeMs;
    await this.configure(text, configuration);
    await this.writer.written;
  }

  stop(): void {
    this.others('stop', this.configuration?.others ?? []);
    this.configuration = undefined;
    this.running.post({ kind: 'stop' });
  }

  /** Reload the file. If it is invalid, the current configuration stays in effect. */
  async reload(): Promise<void> {
    try {
      const { text, configuration } = await loadConfiguration(this.file);
      await this.configure(text, configuration);
    } catch (error) {
      const details = error instanceof CibError ? [error.located, ...error.details] : [String(error)];
      for (const line of details) this.log(`Error reading the configuration (keeping the current one): ${line}`);
    }
  }

  private async configure(text: string, configuration: Configuration): Promise<void> {
    this.engine.prepare?.(wholeTable(configuration));
    this.onConfigure(configuration);
    const before = this.configuration?.others ?? [];
    const { others } = configuration;
    this.text = text;
    this.configuration = configuration;
    for (const warning of [...configuration.warnings, ...this.engine.warnings(wholeTable(configuration))])
      this.log(warning);
    await this.writer.read((table) => this.running.post({ kind: 'configured', configuration, table }));
    this.others(
      'stop',
      before.filter((name) => !others.includes(name)),
    );
    this.others(
      'reload',
      others.filter((name) => before.includes(name)),
    );
    this.others(
      'start',
      others.filter((name) => !before.includes(name)),
    );
  }

  private execute(effect: DirectorEffect): void {
    switch (effect.kind) {
      case 'apply':
        this.writer.write(effect.changes);
        return;
      case 'check':
        void this.check(effect);
        return;
      case 'log':
        this.log(effect.text);
        return;
      case 'alert':
        this.log(`emailalert: ${effect.subject}`);
        sendAlert(effect.service, effect.subject, this.env).catch((error: Error) =>
          this.log(`emailalert: could not send mail: ${error.message}`),
        );
        return;
      case 'monitor':
        this.monitor(effect);
        return;
      case 'command':
        this.lastCommand = this.lastCommand.then(() => this.run(effect.command, effect.arguments));
        return;
      case 'poll':
        void this.pollFile();
        return;
      case 'inspect':
        this.readTable('inspected');
        return;
      case 'exit':
        void this.writer.written.then(this.end);
    }
  }

  private readTable(kind: 'table' | 'inspected'): void {
    this.writer
      .read((table) => this.running.post({ kind, table }))
      .catch((error: Error) => this.log(`Could not read the virtual server table: ${error.message}`));
  }

  private async check({ id, check, negotiate }: Extract<DirectorEffect, { kind: 'check' }>): Promise<void> {
    const directory = this.configuration?.maintenance;
    const withdrawn =
      directory !== undefined && (await isInMaintenance(directory, check.address, check.servingPort ?? check.port));
    const result = withdrawn
      ? { up: false, withdrawn, text: 'Server in maintenance' }
      : await runCheck(check, negotiate, this.env);
    this.running.post({ kind: 'checked', id, result });
  }

  private monitor({ file, server, result }: Extract<DirectorEffect, { kind: 'monitor' }>): void {
    const escaped = (result.text ?? '-').replace(/[%|\r\n]/g, encodeURIComponent);
    const line = `[${formatTime(this.clock.now())}] [${process.pid}] ${server} [${result.up ? 'up' : 'down'}] ${escaped}\n`;
    try {
      appendFileSync(file, line);
    } catch (error) {
      this.log(`Error writing to monitorfile '${file}': ${(error as Error).message}`);
    }
  }

  private async pollFile(): Promise<void> {
    let text: string;
    try {
      const { mtimeMs } = statSync(this.file);
      if (mtimeMs === this.modified) return;
      text = readFileSync(this.file, 'utf8');
      this.modified = mtimeMs;
    } catch {
      // The file may be missing briefly while it is replaced.
      return;
    }
    if (text === this.text) return;
    this.text = text;
    const { reloads, callback } = this.configuration as Configuration;
    this.log(`Configuration file '${this.file}' has changed on disk`);
    this.log(reloads ? ' - reread new configuration' : ' - ignore new configuration');
    if (reloads) await this.reload();
    if (callback !== undefined) await this.run(callback, [this.file]);
  }

  /** As in the Perl ldirectord, the command is a shell command line. */
  private async run(command: string, words: readonly string[]): Promise<void> {
    const args = ['-c', `${command} "$@"`, 'sh', ...words];
    const end = await startProgram('/bin/sh', args, {
      env: this.env,
      timeout: COMMAND_TIMEOUT_MS,
      stdout: 'diagnostics',
    }).ended;
    if (end.kind !== 'exited' || end.status !== 0)
      this.log(`${command} ${words.join(' ')} failed: ${end.stderr.trim()}`);
  }
}

const wholeTable = ({ services }: Configuration) =>
  services.map(({ virtual, servers }) => ({ ...virtual, servers: servers.map(({ server }) => server) }));
