import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { forced } from '../../../daemon/clients/cib/forced.js';
import type { Context } from '../../command/context.js';
import { commit } from '../../configuration/workspace/commit.js';
import { Workspace } from '../../configuration/workspace/workspace.js';
import { type Report, Reports } from '../output/reports.js';
import { Refused } from './errors.js';
import type { OptionName } from './options.js';
import type { Given } from './parse.js';

/** What a command of pcs works with: the options, the world, and the configuration. */
export class PcsContext {
  readonly reports: Reports;
  private client: Promise<CibClient> | undefined;

  constructor(
    readonly given: Given,
    /** This process: environment, clock, clients of the daemons. */
    readonly world: Context,
    private readonly report: (report: Report) => void,
  ) {
    this.reports = new Reports(given.has('force'), report);
  }

  has(name: OptionName): boolean {
    return this.given.has(name);
  }

  value(name: OptionName): string | undefined {
    return this.given.get(name);
  }

  /** The cluster's own CIB, not a file. */
  get isLive(): boolean {
    return !this.has('f');
  }

  /** The same line, on the CIB of a file. */
  on(file: string): PcsContext {
    return new PcsContext(new Map([...this.given, ['f', file]]), this.world, this.report);
  }

  /** The environment, in which -f FILE is the CIB: for tools that are run, too. */
  get env(): Context['env'] {
    const file = this.value('f');
    return file === undefined ? this.world.env : { ...this.world.env, CIB_file: file, CIB_shadow: undefined };
  }

  cib(): Promise<CibClient> {
    this.client ??= this.isLive
      ? this.world.cib()
      : import('../../../daemon/clients/cib/open.js').then(({ openCib }) => openCib(this.env, 'pcs', this.world.log));
    return this.has('force') ? this.client.then(forced) : this.client;
  }

  /** The configuration, to be looked at and edited; `commit` writes it. */
  async workspace(): Promise<Workspace> {
    return Workspace.open(await this.cib());
  }

  /**
   * Write what was edited, or only tell of it (--dry-run).
   * @throws Refused if an error was reported, or it cannot be written
   */
  async commit(workspace: Workspace): Promise<void> {
    this.reports.check();
    if (this.has('dry-run')) return (await import('./dry-run.js')).show(this, workspace);
    try {
      await commit(await this.cib(), workspace);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      throw new Refused(['Unable to update cib', error.located, ...error.details].join('\n'));
    }
  }
}
