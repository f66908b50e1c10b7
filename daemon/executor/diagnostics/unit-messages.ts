import { outputMask, type Secret } from '../../../cib/options/secret-text.js';
import { unitName } from '../../../lib/agents/list.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Environment } from '../../../lib/os/environment.js';
import { tryParseJson } from '../../../lib/os/json.js';
import { startProgram } from '../../../lib/os/processes/program.js';
import type { Clock } from '../../../lib/os/time/clock.js';
import type { MessageSource } from './watch.js';

/** See systemd.journal-fields(7). A field that is not printable text is an array of bytes. */
type Entry = Readonly<Record<string, unknown>>;

const MAX_ENTRIES = 200;
const JOURNALCTL_TIMEOUT_MS = 2000;
/** A result can arrive before journald has stored the unit's last lines. */
const REREAD_DELAY_MS = 50;
/** The journald of a namespace starts only when a service writes to it. */
const MAX_NAMESPACE_REREADS = 6;
/** The messages of systemd that add nothing to the operation's result. */
const BOILERPLATE =
  /^(?:Starting|Started|Stopping|Stopped|Failed to start) |: (?:Consumed |Failed with result '(?:exit-code|signal)')/;

/** @returns the standard output */
export type Journalctl = (args: readonly string[]) => Promise<string>;

export const journalctl =
  (env: Environment): Journalctl =>
  async (args) =>
    (await startProgram('journalctl', args, { env, timeout: JOURNALCTL_TIMEOUT_MS, stdout: 'diagnostics' }).ended)
      .stdout;

export interface UnitIdentity {
  /** The unit's primary name. The journal does not know its aliases. */
  readonly id: string;
  /** The id of its last run, if that is known. */
  readonly invocation?: string | undefined;
  readonly namespace?: string | undefined;
}

export interface Systemd {
  readonly journalctl: Journalctl;
  identify(unit: string): Promise<UnitIdentity>;
}

/** The matches of `journalctl --unit`, and those for lines of a process that exited before journald found its unit. */
function selectionOf({ id, invocation, namespace }: UnitIdentity): string[] {
  const alternatives = [
    [`_SYSTEMD_UNIT=${id}`],
    ['_PID=1', `UNIT=${id}`],
    ['_UID=0', `COREDUMP_UNIT=${id}`],
    ['_UID=0', `OBJECT_SYSTEMD_UNIT=${id}`],
    ...(invocation ? [[`_SYSTEMD_INVOCATION_ID=${invocation}`], [`INVOCATION_ID=${invocation}`]] : []),
  ];
  const matches = alternatives.flatMap((each) => ['+', ...each]).slice(1);
  return namespace ? [`--namespace=+${namespace}`, ...matches] : matches;
}

/** A unit's journal since its start or stop began. For a monitor, the journal of the unit's last run. */
export class UnitMessages implements MessageSource {
  private entries: readonly Entry[] = [];
  private readonly begunAt: number;

  /** @param secrets the values to mask */
  constructor(
    private readonly request: Pick<ResourceAction, 'action' | 'agent'>,
    private readonly clock: Clock,
    private readonly systemd: Systemd,
    private readonly secrets: () => readonly Secret[],
  ) {
    this.begunAt = clock.now();
  }

  async refresh(hasEnded: boolean): Promise<void> {
    const unit = await this.systemd.identify(unitName(this.request.agent.type));
    await this.read(unit);
    for (let rereads = 0; hasEnded && this.mayBeIncomplete(unit, rereads); rereads++) {
      await new Promise<void>((resolve) => this.clock.after(REREAD_DELAY_MS, resolve));
      await this.read(unit);
    }
    if (this.entries.at(-1)?.['JOB_RESULT'] === 'dependency') await this.readDependency(unit.id);
  }

  private mayBeIncomplete({ namespace }: UnitIdentity, rereads: number): boolean {
    if (namespace && this.entries.every(isOfSystemd)) return rereads < MAX_NAMESPACE_REREADS;
    return rereads === 0 && !this.entries.some(isFailureResult);
  }

  /** The service's lines come first, because journald does not keep the order between processes. */
  lines(): string[] {
    const own = this.entries.filter((entry) => !isOfSystemd(entry)).flatMap(linesOf);
    const systemd = this.entries.filter(isOfSystemd).flatMap(linesOf);
    const relevant = systemd.filter((line) => !BOILERPLATE.test(line));
    // The first one says why the unit ended. The rest, such as a line for each killed process, would displace its own.
    return [...own, ...(own.length > 0 ? relevant.slice(0, 2) : relevant)].map(outputMask(this.secrets()));
  }

  private async read(unit: UnitIdentity): Promise<void> {
    const entries = await this.query(...selectionOf(unit));
    // With --since, some versions of journalctl print the first lines instead of the last.
    const recent = entries.filter((entry) => Number(entry['__REALTIME_TIMESTAMP']) >= 1000 * this.begunAt);
    const found = ['start', 'stop'].includes(this.request.action) ? recent : lastRun(entries);
    if (found.length > 0) this.entries = found;
  }

  /** systemd does not name the failed dependency, but logs its result right before those of its dependants. */
  private async readDependency(unit: string): Promise<void> {
    const jobs = (await this.query('_PID=1', 'JOB_TYPE=start')).filter((entry) => entry['JOB_RESULT'] !== undefined);
    const own = jobs.findLastIndex((entry) => entry['UNIT'] === unit);
    const failed = jobs.slice(0, own + 1).findLast((entry) => entry['JOB_RESULT'] !== 'dependency');
    if (typeof failed?.['UNIT'] === 'string' && failed['JOB_RESULT'] !== 'done')
      await this.read(await this.systemd.identify(failed['UNIT']));
  }

  private async query(...matches: readonly string[]): Promise<Entry[]> {
    // Without --all, a field of more than 4,096 bytes is null.
    const options = ['--quiet', '--boot', '--all', '--output=json', `--lines=${MAX_ENTRIES}`];
    const output = await this.systemd.journalctl([...options, ...matches]);
    return output.split('\n').flatMap<Entry>((line) => (tryParseJson(line) as Entry) ?? []);
  }
}

const isOfSystemd = (entry: Entry): boolean => entry['_PID'] === '1';

const isFailureResult = (entry: Entry): boolean =>
  entry['UNIT_RESULT'] !== undefined || entry['JOB_RESULT'] === 'dependency';

const invocationOf = (entry: Entry): unknown => entry['INVOCATION_ID'] ?? entry['_SYSTEMD_INVOCATION_ID'];

function lastRun(entries: readonly Entry[]): readonly Entry[] {
  const invocations = entries.map(invocationOf);
  const last = invocations.findLast((id) => id !== undefined);
  return entries.slice(invocations.findLastIndex((id) => id !== undefined && id !== last) + 1);
}

function linesOf({ MESSAGE: message }: Entry): string[] {
  const text = Array.isArray(message) ? Buffer.from(message).toString() : message;
  return typeof text === 'string' ? text.split('\n') : [];
}
