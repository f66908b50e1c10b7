import * as fs from 'node:fs';
import { join } from 'node:path';
import type { Running } from './oracle.js';

/** The files in which the agent of scripts.ts records what runs, and from which it reads its injected faults. */
export class Records {
  private readonly state: string;
  private readonly faults: string;
  private readonly actionLog: string;

  constructor(directory: string) {
    this.state = join(directory, 'state');
    this.faults = join(directory, 'faults');
    this.actionLog = join(directory, 'actions');
    fs.mkdirSync(this.state);
    fs.mkdirSync(this.faults);
    fs.writeFileSync(this.actionLog, '');
  }

  /** Lines of action, service and node. */
  actions(): string[] {
    return fs.readFileSync(this.actionLog, 'utf8').split('\n').slice(0, -1);
  }

  log(action: string, subject: string, node: string): void {
    fs.appendFileSync(this.actionLog, `${action} ${subject} ${node}\n`);
  }

  running(): Running {
    const found: Running = {};
    for (const node of fs.readdirSync(this.state).sort()) {
      for (const service of fs.readdirSync(join(this.state, node))) {
        const role = this.roleOf(node, service);
        if (role) found[service] = { ...found[service], [node]: role };
      }
    }
    return found;
  }

  private roleOf(node: string, service: string): string | undefined {
    try {
      return fs.readFileSync(join(this.state, node, service), 'utf8').split(' ')[0];
    } catch {
      // The agent has just stopped it.
      return undefined;
    }
  }

  /** Changes a service's role without the cluster's knowledge. */
  setRole(node: string, service: string, role: 'stopped' | 'started' | 'promoted'): void {
    const file = join(this.state, node, service);
    if (role === 'stopped') fs.rmSync(file, { force: true });
    else fs.writeFileSync(file, `${role} 0\n`);
  }

  clear(node: string): void {
    fs.rmSync(join(this.state, node), { recursive: true, force: true, maxRetries: 3 });
  }

  injectFault(node: string, service: string, action: string, status: number): void {
    fs.writeFileSync(join(this.faults, `${node}.${service}.${action}`), `exit ${status}\n`);
  }

  get hasFaults(): boolean {
    return fs.readdirSync(this.faults).length > 0;
  }

  removeFaults(): void {
    for (const name of fs.readdirSync(this.faults)) fs.rmSync(join(this.faults, name));
  }
}
