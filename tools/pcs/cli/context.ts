import { existsSync } from 'node:fs';
import { emptyCib } from '../../../cib/document/empty.js';
import { CibError, fromSystemError } from '../../../cib/result/error.js';
import type { AgentName } from '../../../cib/view/agent.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { forced } from '../../../lib/clients/cib/forced.js';
import type { Context } from '../../../lib/command/context.js';
import { NO_DAEMONS } from '../../../lib/command/daemons.js';
import { mayLackQuorum, withOverrides } from '../../../lib/command/override.js';
import type { Claim } from '../../../lib/editing/journal.js';
import type { TemporaryConstraints } from '../../../lib/editing/operations.js';
import type { TransactionSettings } from '../../../lib/editing/transaction.js';
import {
  byRequest,
  type Committed,
  changeBy,
  committingClient,
  type RemovalPolicy,
  type Reviewer,
  Transaction,
  watchingTrials,
} from '../../../lib/editing/transaction.js';
import { type ConfigurationEditor, type Edits, Workspace } from '../../../lib/editing/workspace.js';
import { writeDurably } from '../../../lib/os/fs/write.js';
import { ON_BEHALF } from '../../../lib/pcsd/host.js';
import { type Report, Reports } from '../output/reports.js';
import { Refused } from './errors.js';
import { reviewerFor, settingsFor } from './findings.js';
import type { OptionName } from './options.js';
import type { GivenOptions } from './parse.js';
import type { AwaitedChange } from './verdict.js';

/** Returns the ids of the objects that it creates or changes, if there are any. */
type Change = (editor: ConfigurationEditor) => Iterable<string> | undefined;

/** The context of a pcs command: its options, process environment and CIB. */
export class PcsContext {
  readonly reports: Reports;
  /** The number of its transactions so far. */
  writes = 0;
  /** The id that the plan of the first of them must have. */
  firstPlan: string | undefined;
  /** Set if the command pushes a file. */
  pushed: Claim | undefined;
  /** The agents whose metadata it has read, perhaps from the cache. */
  agents = new Map<string, AgentName>();
  /** With --wait, from the first commit on. */
  awaited: AwaitedChange | undefined;
  private client: Promise<CibClient> | undefined;

  constructor(
    readonly given: GivenOptions,
    /** The process context: environment, clock and daemon clients. */
    readonly world: Context,
    private readonly report: (report: Report) => void,
    /** The copy that stands in for the CIB during --dry-run. */
    readonly copy?: CibClient,
  ) {
    this.reports = new Reports(given.has('force'), report);
    this.client = copy && Promise.resolve(copy);
  }

  has(name: OptionName): boolean {
    return this.given.has(name);
  }

  value(name: OptionName): string | undefined {
    return this.given.get(name);
  }

  /** Whether the command may act on the cluster and its hosts. False with -f or --dry-run. */
  get isLive(): boolean {
    return this.isAboutCluster && this.copy === undefined;
  }

  /** Whether the CIB is the live CIB or a dry-run copy, so that its status and this host's files are relevant. */
  get isAboutCluster(): boolean {
    return !this.has('f');
  }

  get isFileMissing(): boolean {
    const file = this.value('f');
    return !this.copy && file !== undefined && file !== '-' && !existsSync(file);
  }

  /** A warning that the web UI does not need: it edits a file, and then checks the result on the cluster. */
  warnOfUnchecked(text: string): void {
    if (this.isAboutCluster || this.world.env[ON_BEHALF] === undefined) this.reports.warning(text);
  }

  /** The context for a dry run on a copy of the CIB. */
  onCopy(copy: CibClient, report = this.report): PcsContext {
    const given = new Map([...this.given].filter(([name]) => name !== 'wait')).set('dry-run', '');
    const other = new PcsContext(given, { ...this.world, ...NO_DAEMONS }, report, copy);
    other.agents = this.agents;
    return other;
  }

  /** As in pcs, `-f` with a nonexistent file starts from an empty CIB. */
  createMissingFile(): void {
    const file = this.value('f');
    if (file === undefined || !this.isFileMissing) return;
    try {
      writeDurably(file, serializePretty(emptyCib()));
    } catch (error) {
      throw new Refused(`Unable to write to file: '${file}': '${fromSystemError(error).message}'`);
    }
  }

  /** The same context with `-f file`. */
  on(file: string): PcsContext {
    return new PcsContext(new Map([...this.given, ['f', file]]), this.world, this.report);
  }

  /** The environment for CIB clients and tools, with `-f FILE` as `CIB_file`. */
  get env(): Context['env'] {
    const file = this.value('f');
    const env = withOverrides(this.world.env, this.has('override') ? [this.value('override') ?? ''] : []);
    return file === undefined ? env : { ...env, CIB_file: file, CIB_shadow: undefined };
  }

  /** Wraps the client for the rest of the command. */
  wrapCib(wrap: (client: CibClient) => CibClient): void {
    this.client = this.cib().then(wrap);
  }

  cib(): Promise<CibClient> {
    this.client ??= this.isLive
      ? this.world.cib().then((client) => watchingTrials(client, this.world.now, (text) => this.reports.warning(text)))
      : import('../../../lib/clients/cib/open.js')
          .then(({ openCib }) => openCib(this.env, 'pcs', this.world.log))
          .then((client) => this.world.watched?.(client) ?? client);
    return mayLackQuorum(this.has('force'), this.env) ? this.client.then(forced) : this.client;
  }

  /** Open the configuration for reading and editing; `commit` writes it. */
  async workspace(): Promise<Workspace> {
    return Workspace.open(await this.cib());
  }

  /** Open the configuration, edit and commit it. */
  async edit(change: Change): Promise<void> {
    await this.commitEdit(await this.workspace(), change);
  }

  /** Like `edit`, for a configuration that the command has already read. */
  async commitEdit(workspace: Workspace, change: Change): Promise<void> {
    workspace.edit((editor) => change(editor) ?? []);
    await this.commit(workspace);
  }

  /**
   * Write the edits.
   * @param removal first stop the running resources that the edits remove
   * @throws Refused if an error was reported, or the write fails
   */
  async commit(workspace: Workspace, removal?: RemovalPolicy): Promise<void> {
    this.reports.check();
    try {
      await this.write(workspace, removal, workspace.changed);
    } catch (error) {
      if (!(error instanceof CibError) || error.code === 'ESTALE') throw error;
      const explained =
        error.code === 'schema_validation'
          ? await (await import('../validation/schema-errors.js')).explainSchemaErrors(workspace)
          : [];
      const details = explained.length > 0 ? explained : error.details;
      throw new Refused(['Unable to update cib', error.located, ...details].join('\n'));
    }
  }

  /**
   * Like `commit`, for a command that words a failure itself.
   * @throws CibError
   */
  readonly write = async (edits: Edits, removal?: RemovalPolicy, changed?: Iterable<string>): Promise<Committed> =>
    new Transaction(await this.cib(), edits, this.nextSettings(removal, changed)).commit(await this.reviewer());

  private async reviewer(): Promise<Reviewer> {
    if (this.has('wait') && (await this.cib()).backend === 'live')
      this.awaited ??= new (await import('./verdict.js')).AwaitedChange(this);
    return this.awaited?.watching(reviewerFor(this)) ?? reviewerFor(this);
  }

  /** Like `write`, for constraints that the command removes again. */
  async writeTemporary(edits: Edits, temporary: TemporaryConstraints): Promise<void> {
    temporary.edits = edits;
    const settings = { ...this.nextSettings(), leases: temporary.leases };
    await new Transaction(await this.cib(), edits, settings).commit(reviewerFor(this));
  }

  private nextSettings(removal?: RemovalPolicy, changed?: Iterable<string>): TransactionSettings {
    const ifPlan = this.writes++ === 0 ? this.firstPlan : undefined;
    return { ...settingsFor(this, removal, changed), ifPlan };
  }

  /** The CIB for a tool, whose requests are committed as by `write`. */
  async committingCib(removal?: RemovalPolicy): Promise<CibClient> {
    const client = await this.cib();
    return committingClient(client, async (request) => {
      const settings = this.nextSettings(removal);
      const change = await changeBy(client, byRequest(request, settings.now));
      return new Transaction(client, change, settings).commit(await this.reviewer());
    });
  }
}
