import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { md5 } from '../../cib/digest/md5.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { parsePlain } from '../../cib/xml/plain.js';
import { withRootAttribute } from '../../cib/xml/root-attribute.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { SchedulingReply, SchedulingRequest } from '../../lib/clients/scheduler/scheduler.js';
import type { DaemonService } from '../../lib/ipc/service.js';
import type { Log } from '../../lib/os/logging/log.js';
import { graphXml } from '../../lib/scheduler/graph/graph-xml.js';
import { changeLog } from '../../lib/scheduler/graph/summary.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import type { SavedInputs, Series } from './inputs.js';

const MAX_DEPTH = 256;

/** Calculates transitions for the DC, and saves their inputs. */
export class SchedulerService implements DaemonService {
  /** The last input, and where it is saved. */
  private last: { readonly digest: string; readonly file: string | undefined } | undefined;
  /** The last input's deprecation messages. Each is logged when it appears, not with every transition. */
  private deprecations: ReadonlySet<string> = new Set();

  constructor(
    private readonly inputs: SavedInputs,
    private readonly log: Log,
  ) {}

  /** A closure of `logAndSave` would keep its cluster in memory until the input is saved. */
  private readonly logUnsaved = ({ message }: Error): void =>
    this.log('warning', `Could not save the input of the scheduler: ${message}`);

  async request(body: unknown): Promise<SchedulingReply> {
    const { cib, now, transition } = body as SchedulingRequest;
    const root = await upgraded(parsePlain(cib, MAX_DEPTH) ?? parseXml(cib));
    const cluster = schedule(root, { now, noCounts: true, safeguards: true });
    const graph = serialize(graphXml(cluster, cluster.graph ?? { synapses: [] }, transition));
    return { graph, inputFile: await this.logAndSave(cluster, body as SchedulingRequest) };
  }

  /** @returns the file of the saved input */
  private async logAndSave(cluster: Cluster, { cib, now, transition }: SchedulingRequest): Promise<string | undefined> {
    const deprecations = new Set<string>();
    for (const { level, text: line, legacy, finding } of cluster.log) {
      if (!this.deprecations.has(line) && !deprecations.has(line)) this.log(level, line);
      if (legacy || finding?.code === 'deprecated') deprecations.add(line);
    }
    this.deprecations = deprecations;
    const actions = [...changeLog(cluster.changes)];
    for (const line of actions) this.log('notice', `Actions: ${line}`);
    const has = (level: 'error' | 'warning'): boolean => cluster.findings.some((finding) => finding.level === level);
    const series: Series = has('error') ? 'pe-error' : has('warning') ? 'pe-warn' : 'pe-input';
    // With a time-based rule, the same CIB can lead to other actions later.
    const digest = md5().update(cib).update(actions.join()).digest('hex');
    if (this.last?.digest !== digest) {
      this.last = {
        digest,
        file: await this.inputs.save(series, withExecutionDate(cib, now), cluster.options.text, this.logUnsaved),
      };
    }
    const { file } = this.last;
    const kind = { 'pe-error': ' (with errors)', 'pe-warn': ' (with warnings)', 'pe-input': '' }[series];
    const where = file === undefined ? '' : `, saving inputs in ${file}`;
    const level = { 'pe-error': 'error', 'pe-warn': 'warning', 'pe-input': 'notice' } as const;
    this.log(level[series], `Calculated transition ${transition}${kind}${where}`);
    return file;
  }
}

/** `crm_simulate` evaluates a saved input's rules and timeouts at this time. */
const withExecutionDate = (cib: string, now: number): string =>
  withRootAttribute(cib, 'execution-date', Math.floor(now / 1000));

/** The scheduler reads the newest schema only. */
async function upgraded(root: Element): Promise<Element> {
  const { upgradeConfigured } = await import('../../cib/upgrade/configured.js');
  const { root: result } = await upgradeConfigured(root, { forOurDaemons: true });
  if (!result.child('configuration')) throw new CibError('schema_validation', 'the CIB has no configuration');
  return result;
}
