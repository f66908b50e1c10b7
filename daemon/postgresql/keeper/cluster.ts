/** The keeper's link to the cluster: the reports, the attributes for the operator, and the CIB. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { primitivesOf } from '../../../cib/cluster/model/relations.js';
import { formatLag, replicaAttributes } from '../../../cib/cluster/replica-attributes.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { CibError } from '../../../cib/result/error.js';
import type { Attributes, AttributeUpdate } from '../../../lib/clients/attributes/attributes.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { isJsonObject, tryParseJson } from '../../../lib/os/json.js';
import { systemClock } from '../../../lib/os/time/clock.js';
import type { Standing } from '../core/standing.js';
import type { Report } from '../core/view.js';
import { sinceBoot } from '../run-files.js';
import { FORMAT } from './disk.js';

/** Each change of a public attribute makes the DC calculate a transition. */
const LAG_INTERVAL_MS = 10_000;
/** Repairs attributes that the cluster has lost, or an operator has changed. */
const REPEAT_INTERVAL_MS = 10_000;
const MAX_REASON_LENGTH = 800;

/** What only the other keepers read about the primary, as JSON. */
const FACTS = ['settings', 'access', 'physicalSlots'] as const;
const ADVICE = ['warning', 'archive', 'requiredStandbys', 'ifLost', 'logicalSlots', ...FACTS] as const;

/** What the operator and the cluster's rules see. */
export interface Shown extends Standing {
  readonly readable?: 'primary' | 'standby' | undefined;
}

export class Bulletin {
  /** Published with each report. */
  advice: { readonly [Name in (typeof ADVICE)[number]]?: string | undefined } = {};
  private readonly names: ReturnType<typeof replicaAttributes>;
  private readonly published = new Map<string, string | undefined>();
  private repeatedAt = 0;
  private lagAt = 0;

  constructor(
    private readonly attributes: Attributes,
    private readonly resource: string,
    private readonly node: string,
  ) {
    this.names = replicaAttributes(resource);
  }

  private async values(name: string, node?: string) {
    try {
      return await this.attributes.query(name, node);
    } catch (error) {
      if (error instanceof CibError && error.rc.name === 'ENXIO') return [];
      throw error;
    }
  }

  async peers(): Promise<Report[]> {
    const values = await this.values(this.names.report);
    if (!values.some(({ node, value }) => node === this.node && value)) this.published.clear();
    return values.flatMap(({ node, value }) => {
      const report = tryParseJson(value);
      return node !== this.node && isJsonObject(report) && report['format'] === FORMAT ? { ...report, node } : [];
    });
  }

  async factOn<Value>(node: string, fact: (typeof FACTS)[number]): Promise<Value | undefined> {
    const [found] = await this.values(this.names[fact], node);
    return tryParseJson(found?.value ?? '') as Value | undefined;
  }

  /** Reads an operator's request, and deletes it. */
  async take(request: 'acceptLoss' | 'copyAgain'): Promise<string | undefined> {
    const name = this.names[request];
    const [found] = await this.values(name, this.node);
    if (!found?.value) return undefined;
    await this.attributes.update([{ name }]);
    return found.value;
  }

  /** Without a report, it deletes the last one; without a standing, the state and the score. */
  async publish(report: Report | undefined, standing?: Shown): Promise<void> {
    const { names } = this;
    const now = sinceBoot();
    const lag = standing?.lag === undefined ? undefined : formatLag(standing.lag);
    const oldLag = this.published.get(names.lag);
    const keepsLag = lag !== undefined && oldLag !== undefined && now < this.lagAt + LAG_INTERVAL_MS;
    if (!keepsLag) this.lagAt = now;
    const score = standing && (Number.isFinite(standing.score) ? String(standing.score) : '-INFINITY');
    const values: [string, string | undefined][] = [
      [names.report, report && JSON.stringify({ format: FORMAT, ...report })],
      [`master-${this.resource}`, score],
      [names.state, standing?.state],
      [names.readable, standing?.readable],
      [names.commits, standing?.isWaiting ? 'waiting' : undefined],
      [names.lag, keepsLag ? oldLag : lag],
      [names.reason, standing?.reason?.replaceAll(/\p{Cc}+/gu, ' ').slice(0, MAX_REASON_LENGTH)],
      ...ADVICE.map((key): [string, string | undefined] => [
        names[key],
        this.advice[key]?.replaceAll(/\p{Cc}+/gu, ' '),
      ]),
    ];
    if (now > this.repeatedAt + REPEAT_INTERVAL_MS) {
      this.published.clear();
      this.repeatedAt = now;
    }
    const changed = values.filter(([name, value]) => !this.published.has(name) || this.published.get(name) !== value);
    const isPrivate = (name: string): boolean => name === names.report || FACTS.some((fact) => name === names[fact]);
    const updates = changed.map(
      ([name, value]): AttributeUpdate => ({ name, value, ...(isPrivate(name) && { private: true }) }),
    );
    if (updates.length > 0) await this.attributes.update(updates);
    for (const [name, value] of changed) this.published.set(name, value);
  }
}

export async function clusterNodes(cib: CibClient): Promise<string[]> {
  const { output } = await cib.call({ operation: 'query', section: 'nodes' });
  return (output?.elements('node') ?? []).flatMap((node) =>
    node.get('type') === 'remote' ? [] : (node.get('uname') ?? []),
  );
}

/** Whether the cluster may start and stop the resource on this node. */
export async function isManaged(cib: CibClient, resource: string, node: string): Promise<boolean> {
  const { output } = await cib.call({ operation: 'query' });
  if (!output) return false;
  const cluster = unpack(output, { now: systemClock.now() });
  const instances = primitivesOf(cluster).filter(({ id }) => withoutInstance(id) === resource);
  const here = instances.find(({ activeNodes }) => activeNodes.some(({ name }) => name === node));
  if (cluster.nodes.some(({ name, maintenance }) => name === node && maintenance)) return false;
  return here ? here.managed : instances.some(({ managed }) => managed);
}
