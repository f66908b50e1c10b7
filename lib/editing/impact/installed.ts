/** The transition that the installed Pacemaker calculates, and how it differs from our scheduler's. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { TransitionChange, Verb } from '../../../cib/cluster/model/graph.js';
import { withinAll } from '../../../cib/cluster/model/relations.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { withoutEach } from '../../../cib/order/lists.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { InstalledScheduler } from '../../clients/cib/capabilities.js';

/** Pacemaker may be built with the role names of 2.0. */
const PROMOTED = ['Promoted', 'Master'];

/**
 * The transition summary of the installed scheduler. Every role other than `Promoted` is reported as started.
 * @param cib in the schema that the cluster has
 * @throws CibError if its `crm_simulate` fails
 */
export async function installedChanges(
  scheduler: InstalledScheduler,
  cib: Element,
  { now, sanitized }: { readonly now: number; readonly sanitized?: boolean },
): Promise<TransitionChange[]> {
  const dated = cib.cloneShallow().set('execution-date', String(Math.floor(now / 1000)));
  dated.children.push(...cib.children);
  const result = parseXml(await scheduler.simulate(dated, ['--run', '--output-as=xml'], sanitized));
  return (result.child('actions')?.elements() ?? []).map(changeOf);
}

function changeOf(action: Element): TransitionChange {
  const node = action.get('node');
  const reason = action.get('reason');
  if (action.name === 'node_action') return { kind: 'node', task: action.get('task') ?? '', node, reason };
  const change = (action.get('action') ?? '').replace(/^./, (first) => first.toUpperCase()) as Verb;
  const roleOf = (name: string | undefined): Role => (PROMOTED.includes(name ?? '') ? Role.promoted : Role.started);
  const source = action.get('source');
  return {
    kind: 'resource',
    change,
    resource: action.get('resource') ?? '',
    origin: change === 'Start' ? undefined : (source ?? node),
    destination: change === 'Start' ? (action.get('dest') ?? node) : (action.get('dest') ?? source),
    role: roleOf(action.get('role')),
    nextRole: roleOf(action.get('next-role') ?? action.get('role')),
    reason,
    blocked: action.get('blocked') === 'true',
  };
}

/** Compares transition summaries of one configuration. Reasons and the numbers of anonymous instances do not count. */
export class ChangeComparison {
  private readonly unique: ReadonlySet<string>;

  constructor({ resources }: Cluster) {
    const all = withinAll(resources);
    this.unique = new Set(all.filter(({ unique }) => unique).map(({ id }) => id));
  }

  /** The changes that `others` lacks. Shutdowns are left out, because `crm_simulate` omits them from its XML. */
  without(changes: readonly TransitionChange[], others: readonly TransitionChange[]): TransitionChange[] {
    return withoutEach(changes, others, this.keyOf).filter(
      (change) => !(change.kind === 'node' && change.task === 'Shutdown'),
    );
  }

  /** Whether a change is a promotion or demotion that another summary lists as part of a move, restart or stop. */
  isPartOf(part: TransitionChange, whole: TransitionChange): boolean {
    if (part.kind === 'node' || whole.kind === 'node' || part.change === whole.change) return false;
    if (this.nameOf(part.resource) !== this.nameOf(whole.resource) || part.blocked !== whole.blocked) return false;
    const endsPromoted = whole.change !== 'Stop' && whole.nextRole === Role.promoted;
    const source = whole.origin;
    const target = whole.destination ?? whole.origin;
    if (part.change === 'Promote') return endsPromoted && target === (part.destination ?? part.origin);
    const leavesRole = whole.role === Role.promoted && (!endsPromoted || target !== source);
    return part.change === 'Demote' && leavesRole && source === part.origin;
  }

  private nameOf(resource: string): string {
    return this.unique.has(resource) ? resource : withoutInstance(resource);
  }

  areSame = (a: readonly TransitionChange[], b: readonly TransitionChange[]): boolean =>
    this.without(a, b).length === 0 && this.without(b, a).length === 0;

  private readonly keyOf = (each: TransitionChange): string => {
    if (each.kind === 'node') return JSON.stringify([each.task, each.node]);
    const { change, resource, origin, destination, nextRole, blocked } = each;
    const name = this.nameOf(resource);
    const endsPromoted = change !== 'Stop' && nextRole === Role.promoted;
    return JSON.stringify([change, name, origin ?? destination, destination ?? origin, endsPromoted, blocked]);
  };
}
