/** Lets each of Pacemaker's scheduler inputs become idle, and then plans a refresh of each resource, and of all. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster, RunOptions } from '../../cib/cluster/model/cluster.js';
import { primitivesOf, within } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import type { ErasedHistory } from '../../lib/clients/cib/client.js';
import { rescheduled } from '../../lib/editing/impact/course.js';
import { interruptionsUntilProbed } from '../../lib/editing/impact/probes.js';
import { playUntilIdle, wholeTransition } from '../../lib/player/player.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import { NEEDS_CASES } from '../harness/repository.js';
import { findSuite } from '../lib/scheduler/cases.js';

/** For the cases that do not say when they were calculated. */
const DEFAULT_TIME_MS = Date.UTC(2026, 0, 1);
const TIMEOUT_MS = 900_000;
const MAX_ROUNDS = 5;
/** Its clone is globally unique, but has a member that cannot be. The plan restarts that member. */
const MISCONFIGURED = 'force-anon-clone-max';

const suite = findSuite();
const skip = suite === undefined && NEEDS_CASES;
t.setTimeout(TIMEOUT_MS);

/**
 * Deletes the fail counts, as a refresh does. Before Pacemaker 1.1.8, an anonymous instance's promotion score had its
 * number, which only the history preserves.
 */
function normalize(root: Element, run: RunOptions): void {
  const anonymous = primitivesOf(unpack(root, run)).filter(({ unique }) => !unique);
  const scores = new Set(anonymous.map(({ xml }) => `master-${xml.id}`));
  const visit = (element: Element): void => {
    const name = element.get('name') ?? '';
    if (name.startsWith('fail-count-')) element.remove();
    else if (scores.has(withoutInstance(name))) element.set('name', withoutInstance(name));
    for (const child of [...element.elements()]) visit(child);
  };
  visit(root);
}

async function idleCluster(file: string): Promise<Cluster | undefined> {
  const { root } = await upgradeConfigured(parseXml(readFileSync(file, 'utf8')), {});
  const run = { now: Number(root.get('execution-date')) * 1000 || DEFAULT_TIME_MS, safeguards: true };
  normalize(root, run);
  let cluster: Cluster = schedule(root, run);
  for (let round = 0; round < MAX_ROUNDS; round++) {
    if (wholeTransition(cluster).operations.length === 0) return cluster;
    cluster = rescheduled(cluster, playUntilIdle(cluster).status());
  }
  return undefined;
}

/** A refresh ends the block of a failed resource, so that its recovery goes on. */
const isHealthy = (cluster: Cluster): boolean =>
  !primitivesOf(cluster).some(({ failed }) => failed) && !cluster.nodes.some(({ unclean }) => unclean);

/** `crm_resource` keeps the history of a working connection. */
function historiesOf({ nodes, history }: Cluster, resources: readonly Resource[]): ErasedHistory[] {
  const probed = resources.flatMap((resource) => [...within(resource)]).filter((each) => !each.isRemoteConnection);
  const names = new Set(probed.map(({ id }) => withoutInstance(id)));
  // An offline node's history holds shutdown locks, and a refresh there is meant to release them.
  return nodes
    .filter(({ online }) => online)
    .flatMap(({ id, name }) =>
      [...(history.get(name)?.keys() ?? [])]
        .filter((each) => names.has(withoutInstance(each)))
        .map((resource) => ({ node: id, resource })),
    );
}

t.test('a refresh in a healthy cluster interrupts nothing', { timeout: TIMEOUT_MS, skip }, async (t) => {
  if (!suite) return;
  for (const name of suite.names.filter((each) => each !== MISCONFIGURED)) {
    await setImmediate();
    const cluster = await idleCluster(join(suite.folder, 'xml', `${name}.xml`));
    if (!cluster || !isHealthy(cluster)) continue;
    const members = cluster.resources.flatMap((each) => (each.kind === 'group' ? each.children : []));
    const selections = [...cluster.resources, ...members].map((each) => [each]);
    const interruptions: string[] = [];
    for (const selection of [...selections, cluster.resources]) {
      const refreshed = selection.length === 1 ? selection[0]?.id : 'everything';
      for (const { what, subject } of interruptionsUntilProbed(cluster, historiesOf(cluster, selection)))
        interruptions.push(`refresh of ${refreshed}: ${what} ${subject}`);
    }
    t.same(interruptions, [], name);
  }
  t.ok(t.count > 0, 'some cases are healthy');
});
