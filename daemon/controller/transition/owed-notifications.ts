import { withoutInstance } from '../../../cib/cluster/find.js';
import type { GraphAction, Synapse } from './graph.js';
import { nameOf, reportedBy } from './notifications.js';
import { type Instance, instancesIn, limitedTo } from './notify-lists.js';

/** In an aborted transition, a `waiting` action can still begin, and an `abandoned` one cannot. */
export type Progress = 'waiting' | 'running' | 'succeeded' | 'failed' | 'abandoned';

/** In the order in which a transition has them. */
const TASKS = ['demote', 'stop', 'start', 'promote'];

/** The post-notifications of one task, to the instances of one primitive. They have the same lists. */
interface Round {
  readonly name: string;
  readonly task: string;
  readonly synapses: Synapse[];
}

/**
 * The post-notifications that an abort has cut off. They follow the actions of all instances, so they would never be
 * sent if only some of those had begun, and the next transition reports only its own actions.
 */
export class OwedNotifications {
  private readonly undecided = new Set<Round>();
  private readonly notifications: GraphAction[] = [];
  /** The pseudo-actions that begin a clone's post-notifications. */
  private readonly markers = new Set<number>();
  /** Action ids, by task, node name and resource id. */
  private readonly changes = new Map<string, number>();
  /** Action ids, by node name. */
  private readonly fencings = new Map<string, number>();

  constructor(synapses: readonly Synapse[]) {
    const rounds = new Map<string, Round>();
    for (const synapse of synapses) {
      const { action } = synapse;
      const { id, kind, task, node, resource, parameters } = action;
      if (task === 'stonith' && node && parameters['CRM_meta_stonith_action'] !== 'on')
        this.fencings.set(node.name, id);
      if (kind === 'pseudo' && task === 'notify' && reportedBy(action)) this.markers.add(id);
      if (kind !== 'resource') continue;
      if (TASKS.includes(task)) this.changes.set(`${task} ${node?.name} ${resource?.id}`, id);
      if (task !== 'notify') continue;
      this.notifications.push(action);
      const reported = reportedBy(action);
      if (!reported || !synapse.isUnconditional) continue;
      const key = `${reported} ${nameOf(action)}`;
      const round = rounds.get(key) ?? { name: nameOf(action), task: reported, synapses: [] };
      round.synapses.push(synapse);
      rounds.set(key, round);
    }
    for (const task of TASKS) for (const round of rounds.values()) if (round.task === task) this.undecided.add(round);
  }

  get isEmpty(): boolean {
    return this.undecided.size === 0;
  }

  /** Removes and returns the notifications that are due now. Their lists have only the actions that have succeeded. */
  take(progressOf: (id: number) => Progress): GraphAction[] {
    const isOpen = (id: number | undefined): boolean =>
      id !== undefined && /^(?:waiting|running)$/.test(progressOf(id));
    // A primitive gets one round of notifications at a time.
    const busy = new Set(this.notifications.filter(({ id }) => progressOf(id) === 'running').map(nameOf));
    const due: GraphAction[] = [];
    for (const round of this.undecided) {
      const { name, task, synapses } = round;
      const abandoned = synapses.filter(({ action }) => progressOf(action.id) === 'abandoned');
      const [first] = abandoned;
      if (!first) {
        if (synapses.every(({ action }) => progressOf(action.id) !== 'waiting')) this.undecided.delete(round);
        continue;
      }
      if (instancesIn(first.action, task).some((instance) => isOpen(this.actionOf(task, instance)))) busy.add(name);
      if (busy.has(name)) continue;
      this.undecided.delete(round);
      const owed = abandoned.flatMap((synapse) => this.shorten(synapse, task, progressOf) ?? []);
      if (owed.length > 0) busy.add(name);
      due.push(...owed);
    }
    return due;
  }

  /** The id of the action that changes an instance: its own, or the fencing that implies it. */
  private actionOf(task: string, { id, node }: Instance): number | undefined {
    const own = this.changes.get(`${task} ${node} ${id}`) ?? this.changes.get(`${task} ${node} ${withoutInstance(id)}`);
    return own ?? (task === 'stop' || task === 'demote' ? this.fencings.get(node) : undefined);
  }

  /** Undefined if there is nothing to report, or the recipient cannot receive it. */
  private shorten(
    { action, inputs }: Synapse,
    task: string,
    progressOf: (id: number) => Progress,
  ): GraphAction | undefined {
    const hasSucceeded = (id: number | undefined): boolean => id !== undefined && progressOf(id) === 'succeeded';
    const isDone = (list: string) => (instance: Instance) => hasSucceeded(this.actionOf(list, instance));
    // Another input is the start of the recipient's remote connection.
    if (!inputs.every((id) => this.markers.has(id) || hasSucceeded(id))) return undefined;
    const instances = instancesIn(action, task);
    if (!instances.some(isDone(task))) return undefined;
    const isRecipient = ({ id, node }: Instance): boolean =>
      node === action.node?.name && [id, withoutInstance(id)].includes(action.resource?.id ?? '');
    if (task === 'start' && !instances.filter(isRecipient).every(isDone(task))) return undefined;
    const shortened = limitedTo(action, task, isDone(task));
    // A fencing stops an instance even if the demotions of others have not begun.
    return task === 'stop' ? limitedTo(shortened, 'demote', isDone('demote')) : shortened;
  }
}
