import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Site } from './site.js';

/** Longer than the DC waits for a running action. */
export const PENDING_DELAY_MS = 8000;

/** An action that lasts minutes, and then succeeds. */
export interface LongAction {
  readonly node: string;
  /** Without an instance number. */
  readonly resource: string;
  /** The action's name, `probe` or `unfencing`. */
  readonly task: string;
  readonly endsAt: number;
}

/** Selects an action. What it leaves out can be anything. */
export type Selection = Partial<Omit<LongAction, 'endsAt'>>;

/** Makes single actions last minutes, in a cluster whose timeouts allow that. */
export class LongActions {
  /** All so far, the oldest first. */
  readonly begun: LongAction[] = [];
  private awaited: { readonly selection: Selection; onBegin(action: LongAction): void }[] = [];

  constructor(private readonly site: Site) {}

  /** One whose node was lost counts until it would have ended. */
  get areOver(): boolean {
    return this.begun.every(({ endsAt }) => endsAt <= this.site.timeline.now);
  }

  /** The next such action lasts minutes. */
  prolong(selection: Selection, onBegin: (action: LongAction) => void = () => {}): void {
    this.awaited.push({ selection, onBegin });
  }

  cancel(): void {
    this.awaited = [];
  }

  /** @returns milliseconds, if this action is to last minutes */
  durationOf(node: string, request: ResourceAction): number | undefined {
    if (request.interval > 0) return undefined;
    const task = request.action === 'monitor' ? 'probe' : request.action;
    return this.begin({ node, resource: request.resource.replace(/:\d+$/, ''), task }, request.timeout);
  }

  durationOfUnfencing(node: string, timeout: number): number | undefined {
    return this.begin({ node, resource: 'fence', task: 'unfencing' }, timeout);
  }

  private begin({ node, resource, task }: Required<Selection>, timeout: number): number | undefined {
    const { site } = this;
    const { longAction = Infinity } = site.configuration.timings;
    if (timeout <= longAction) return undefined;
    const awaited = this.awaited.find(({ selection }) => {
      const wanted = { node, resource, task, ...selection };
      return wanted.node === node && wanted.resource === resource && wanted.task === task;
    });
    if (!awaited) return undefined;
    const duration = longAction * site.random.between(0.8, 1);
    const action = { node, resource, task, endsAt: site.timeline.now + duration };
    site.note(`*** the ${task} of ${resource} on ${node} lasts ${Math.round(duration / 1000)} s`);
    this.awaited.splice(this.awaited.indexOf(awaited), 1);
    this.begun.push(action);
    awaited.onBegin(action);
    return duration;
  }

  /** Holds back the CIB writes of the controller that runs this action, which has not sent the pending entry yet. */
  delayPendingEntry({ node }: LongAction, duration = PENDING_DELAY_MS): void {
    const { site } = this;
    site.note(`*** the pending entry on ${node} is late`);
    const host = site.machineOf(site.remotes.get(node)?.host ?? node);
    host?.cibSockets.get('pacemaker-controld')?.toServer.hold(duration);
  }
}
