/** The site on a lab of our daemons. It needs a mount namespace of its own. */
import { execFile, execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { killPrograms, processesOf, runsProgram, signalNode } from '../../../../lib/lab/processes.js';
import { CRM } from '../../../harness/crm.js';
import type { TrueCause } from './oracle.js';
import { NODES } from './services.js';
import { Site } from './site.js';

const COMMAND_TIMEOUT_MS = 60_000;
const DISK_BYTES = 8 << 20;

export class LabSite extends Site {
  private readonly labDirectory = join(this.directory, 'lab');

  async up(): Promise<void> {
    for (const node of NODES) this.mountDisk(node);
    await this.lab('up', String(NODES.length));
    for (const [agent, directory] of Object.entries({ Witness: 'ocf/resource.d/test', fence_witness: 'fence' })) {
      fs.mkdirSync(join(this.labDirectory, directory), { recursive: true });
      fs.writeFileSync(join(this.labDirectory, directory, agent), this.agent(agent), { mode: 0o755 });
    }
  }

  async down(): Promise<void> {
    await this.lab('down');
    for (const node of NODES) {
      const mounts = ['cib', 'pengine'].map((name) => join(this.labDirectory, node, name));
      execFileSync('umount', ['--lazy', ...mounts, this.diskOf(node)]);
      fs.rmdirSync(this.diskOf(node));
    }
    fs.rmSync(this.labDirectory, { recursive: true, force: true });
  }

  private diskOf(node: string): string {
    return join(this.directory, `disk-${node}`);
  }

  /** A small tmpfs holds the node's CIB and scheduler inputs. */
  private mountDisk(node: string): void {
    const disk = this.diskOf(node);
    fs.mkdirSync(disk);
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'tmpfs', disk]);
    for (const name of ['cib', 'pengine']) {
      const paths = [join(disk, name), join(this.labDirectory, node, name)];
      for (const path of paths) fs.mkdirSync(path, { recursive: true, mode: 0o700 });
      execFileSync('mount', ['--bind', ...paths]);
    }
  }

  override async whileDiskIsFull(node: string, work: () => Promise<unknown>): Promise<void> {
    const filler = join(this.diskOf(node), 'filler');
    try {
      fs.writeFileSync(filler, Buffer.alloc(DISK_BYTES));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOSPC') throw error;
    }
    await work();
    fs.rmSync(filler, { force: true });
  }

  private lab(...words: readonly string[]): Promise<string> {
    const PATH = `${dirname(CRM[0])}:${process.env['PATH']}`;
    const env = { PATH, HOME: this.directory, METRONOME_LAB: this.labDirectory };
    return new Promise((resolve) => {
      execFile(CRM[0], [...CRM.slice(1), 'lab', ...words], { env, timeout: COMMAND_TIMEOUT_MS }, (_, out, errors) =>
        resolve(out + errors),
      );
    });
  }

  sh(script: string): Promise<string> {
    return this.lab('sh', this.members()[0] ?? 'node1', 'sh', '-c', script);
  }

  labelled(script: string, label: string): string {
    return `export CIB_comment="${label}"; ${script}`;
  }

  commitsOf(comment: string): TrueCause[] {
    return [{ kind: 'commit', comment }];
  }

  collectReport(): Promise<string> {
    return this.sh(`crm report -f 2H -d ${join(this.directory, 'report')}`);
  }

  cut(node: string): Promise<string> {
    return this.lab('cut', node);
  }

  shutDown(node: string): Promise<string> {
    return this.lab('stop', node);
  }

  killDaemon(node: string, daemon: string): void {
    killPrograms(join(this.labDirectory, node), [daemon]);
  }

  protected isRunning(node: string): boolean {
    return runsProgram(join(this.labDirectory, node), 'pacemakerd');
  }

  protected async kill(nodes: readonly string[]): Promise<void> {
    for (const node of nodes) {
      signalNode(join(this.labDirectory, node), 'SIGSTOP');
      this.record(node, '*', 'off');
    }
    for (const node of nodes) await this.lab('kill', node);
  }

  protected heal(): Promise<string> {
    return this.lab('heal');
  }

  protected async startIfDown(node: string): Promise<void> {
    if (processesOf(join(this.labDirectory, node)).length === 0) await this.lab('start', node);
  }

  protected async isIdle(): Promise<boolean> {
    return (await this.sh('crmadmin -q -t 3s -S "$(crmadmin -q -t 3s -D 2>&1)" 2>&1')).includes('S_IDLE');
  }

  protected logOf(node: string): string {
    return join(this.labDirectory, node, 'log/events.jsonl');
  }
}
