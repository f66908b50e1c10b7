/** A shop whose CIB managers revert leases in a child process. */

import { ignoreCibError } from '../../../cib/result/error.js';
import { withoutSignalHandlers } from '../../../lib/os/before-signal.js';
import { rollBackOverdue } from '../../../lib/outcome/abandoned-lease.js';
import type { Random } from '../random.js';
import { Program } from './crm.js';
import type { Machine } from './machine.js';
import { Process } from './process.js';
import { Shop } from './shop.js';

export class TrialShop extends Shop {
  protected readonly programs: Program[] = [];
  protected readonly transcript: string[] = [];

  constructor(random: Random) {
    super(random);
    this.site.runRollback = (machine, revision) => this.runRollback(machine, revision);
  }

  /** Called when the child process starts. */
  protected onRollback(_program: Program): void {}

  protected spawn(machine: Machine): Program {
    const process = new Process(this.site.timeline);
    machine.system.onExit(() => process.crash());
    const program = new Program(this.site, machine, process);
    this.programs.push(program);
    return program;
  }

  private async runRollback(machine: Machine, revision: string): Promise<void> {
    const program = this.spawn(machine);
    const { sleep, daemons, process } = program;
    const exited = new Promise<void>((resolve) => process.onExit(resolve));
    this.onRollback(program);
    const context = { ...daemons, sleep, now: () => new Date(program.now()) };
    void program
      .cib()
      .then((client) => withoutSignalHandlers(() => rollBackOverdue(client, revision, context)))
      .catch(ignoreCibError)
      .then((end) => {
        this.transcript.push(`the cluster: ${JSON.stringify(end)}`);
        process.exit(0);
      });
    return exited;
  }
}
