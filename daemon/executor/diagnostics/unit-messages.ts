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
/** The messages of systemd that add nothing to the operation's result. */
const BOILERPLATE =
  /^(?:Starting|Started|Stopping|Stopped|Failed to start) |: (?:Consumed |Failed with result '(?:exit-code|signal)')/;

/** @returns the standard output */
export type Journalctl = (args: readonly string[]) => Promise<string>;

export const journalctl =
  (env: Environment): Journalctl =>
  async (args) =>
    (await startProgram('journalctl', args, { env, timeout: JOURNALCTL_TIMEOUT_MS }).ended).stdout;

/** A unit's journal since its start or stop began. For a monitor, the journal of the unit's last run. */
export class UnitMessages implements MessageSource {
  private entries: readonly Entry[] = [];
  private readonly begunAt: number;

  constructor(
    private readonly request: Pick<ResourceAction, 'action' | 'agent'>,
    private readonly clock: Clock,
    private readonly run: Journalctl,
  ) {
    this.begunAt = clock.now();
  }

  async refresh(hasEnded: boolean): Promise<void> {
    await this.read();
    if (!hasEnded || this.entries.some((entry) => entry['UNIT_RESULT'] !== undefined)) return;
    await new Promise<void>((resolve) => this.clock.after(REREAD_DELAY_MS, resolve));
    await this.read();
  }

  /** The service's lines come first, because journald does not keep the order between processes. */
  lines(): string[] {
    const own = this.entries.filter((entry) => !isOfSystemd(entry)).flatMap(linesOf);
    const systemd = this.entries.filter(isOfSystemd).flatMap(linesOf);
    const relevant = systemd.filter((line) => !BOILERPLATE.test(line));
    // The first one says why the unit ended. The rest, such as a line for each killed process, would displace its own.
    return [...own, ...(own.length > 0 ? relevant.slice(0, 2) : relevant)];
  }

  private async read(): Promise<void> {
    const { action, agent } = this.request;
    const options = ['--quiet', '--boot', '--output=json', `--lines=${MAX_ENTRIES}`, `--unit=${unitName(agent.type)}`];
    const entries = (await this.run(options)).split('\n').flatMap<Entry>((line) => (tryParseJson(line) as Entry) ?? []);
    // With --since, some versions of journalctl print the first lines instead of the last.
    const recent = entries.filter((entry) => Number(entry['__REALTIME_TIMESTAMP']) >= 1000 * this.begunAt);
    const found = action === 'start' || action === 'stop' ? recent : lastRun(entries);
    if (found.length > 0) this.entries = found;
  }
}

const isOfSystemd = (entry: Entry): boolean => entry['_PID'] === '1';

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
