/** What each view says of the services on one node. */
import assert from 'node:assert/strict';
import { unpack } from '../../../cib/cluster/unpack.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { unpackConstraints } from '../../../lib/scheduler/constraints/constraints.js';
import type { Explanation } from '../../../lib/services/explain/explanation.js';
import { pendingTransition } from '../../../lib/status/rows/transition.js';
import { briefText } from '../../../lib/why/brief.js';
import { viewOf } from '../../../web/view/cluster.js';
import { bench } from '../../shell/harness.js';
import { EPOCH_MS } from '../host.js';
import { runCrm } from './crm.js';
import type { Machine } from './machine.js';
import type { Site } from './site.js';
import { SERVICES } from './views-cluster.js';

export interface Row {
  readonly state: string;
  readonly nodes: readonly string[];
  readonly promoted: readonly string[];
  readonly holds: readonly string[];
}

interface Text {
  readonly text: string;
}

export interface Why {
  readonly resource: string;
  readonly state: string;
  readonly causes: readonly string[];
  readonly obstacles: readonly Text[];
  readonly waits?: readonly { readonly subject: string }[];
}

export interface ServiceViews {
  readonly id: string;
  readonly row: Row;
  readonly description: Row;
  readonly why: Why;
  readonly page: { readonly state: string; readonly cause?: string; readonly holds: readonly string[] };
}

export interface Views {
  readonly services: readonly ServiceViews[];
  /** The findings about primitives, such as `ip is enabled, but does not run`. */
  readonly health: readonly string[];
  readonly audit: readonly string[];
}

type Columns = Readonly<Record<keyof Row | 'id', string | null>>;

const listed = (column: string | null): string[] => column?.split(',') ?? [];

function rowOf({ state, nodes, promoted, holds }: Columns): Row {
  return { state: state ?? '', nodes: listed(nodes), promoted: listed(promoted), holds: listed(holds) };
}

export class Reader {
  constructor(
    private readonly site: Site,
    private readonly machine: Machine,
    private readonly home: string,
  ) {}

  private async result<T>(line: string): Promise<T[]> {
    const { status, result } = await runCrm(this.site, this.machine, this.home, line, {});
    assert.equal(status.code, 0, `${line}: ${JSON.stringify(status)}`);
    return [result].flat();
  }

  why(ids: readonly string[]): Promise<Why[]> {
    return this.result(`resource why ${ids.join(' ')}`);
  }

  /** On a live cluster, the health check and the audit would also ask the real host. */
  private async onCopy(cib: string, line: string) {
    const { run, stdout } = bench(this.home, { cib, now: this.now, options: { format: 'json' } });
    await run(line);
    return JSON.parse(stdout());
  }

  private get now(): number {
    return EPOCH_MS + this.site.timeline.now;
  }

  private async page(cib: string) {
    const cluster = unpack(parseXml(cib), { now: this.now });
    unpackConstraints(cluster);
    const scheduled = await pendingTransition({ backend: 'file' } as CibClient, cluster, { explain: true });
    return viewOf(cluster, [], { scheduled }).services;
  }

  /** @param cib that of the node */
  async all(cib: string): Promise<Views> {
    const rows = await this.result<Columns>('get services');
    const descriptions = await this.result<Row & { id: string }>(`describe ${SERVICES.join(' ')}`);
    const whys = await this.why(SERVICES);
    for (const why of whys) {
      const text = briefText(why as Explanation, this.now);
      assert(text.trimEnd().split('\n').length <= 10, `why takes more than ten lines:\n${text}`);
    }
    const page = await this.page(cib);
    const findings: (Text & { code?: string })[] = (await this.onCopy(cib, 'cluster health')).result;
    const errors: string[] = (await this.onCopy(cib, 'audit nodes')).status.errors ?? [];
    const services = SERVICES.map((id): ServiceViews => {
      const [row, description, shown] = [rows, descriptions, page].map((all) => all.find((each) => each.id === id));
      const why = whys.find(({ resource }) => resource === id);
      assert(row && description && why && shown, `a view omits ${id}`);
      const { state, nodes, promoted, holds } = description as Row;
      const { resource, causes, obstacles, waits = [] } = why;
      return {
        id,
        row: rowOf(row as Columns),
        description: { state, nodes, promoted, holds },
        why: { resource, state: why.state, causes, obstacles, waits },
        page: shown as ServiceViews['page'],
      };
    });
    return {
      services,
      health: findings.flatMap(({ code, text }) =>
        code === 'resource-down' || code === 'resource-failed' ? text : [],
      ),
      audit: errors.filter((text) => text.includes('(see `resource why`)')),
    };
  }
}
