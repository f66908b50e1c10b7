import { type AgentTraits, UNKNOWN_AGENT } from '../../lib/fencing/device.js';
import { earliest } from '../../lib/os/machine.js';

/** The first and the longest wait before unreadable metadata is read again. Agents are local, so stalls do not matter. */
const RETRY_DELAY_MS = 10_000;
const MAX_RETRY_DELAY_MS = 160_000;

/** Read an agent's metadata. The result arrives as a `described` event. */
export interface Describe {
  readonly kind: 'describe';
  readonly agent: string;
}

type Waiter = (now: number) => void;

/** The metadata of the fence agents in use. A slow agent delays only its own devices, and only the first time. */
export class AgentCatalog {
  private readonly traits = new Map<string, AgentTraits>();
  private readonly pendingReads = new Map<string, Waiter[]>();
  private readonly retries = new Map<string, { readonly delay: number; at: number | undefined }>();

  constructor(private readonly emit: (effect: Describe) => void) {}

  traitsOf(agent: string): AgentTraits {
    return this.traits.get(agent) ?? UNKNOWN_AGENT;
  }

  /** Whether the first read of the agent's metadata has yet to finish. */
  isAwaited(agent: string): boolean {
    return !this.traits.has(agent);
  }

  /** Starts reading an agent's metadata. Cached metadata stays in use until the read finishes. */
  read(agent: string, ...waiters: Waiter[]): void {
    if (!this.pendingReads.has(agent)) this.emit({ kind: 'describe', agent });
    this.pendingReads.set(agent, [...(this.pendingReads.get(agent) ?? []), ...waiters]);
  }

  /**
   * @param traits undefined after a failure
   * @returns the callbacks that waited for this agent
   */
  described(agent: string, traits: AgentTraits | undefined, now: number): readonly Waiter[] {
    const waiters = this.pendingReads.get(agent) ?? [];
    const delay = Math.min(2 * (this.retries.get(agent)?.delay ?? RETRY_DELAY_MS / 2), MAX_RETRY_DELAY_MS);
    this.pendingReads.delete(agent);
    this.traits.set(agent, traits ?? this.traitsOf(agent));
    if (traits) this.retries.delete(agent);
    else this.retries.set(agent, { delay, at: now + delay });
    return waiters;
  }

  get deadline(): number | undefined {
    return earliest(...[...this.retries.values()].map(({ at }) => at));
  }

  tick(now: number, isInUse: (agent: string) => boolean): void {
    for (const [agent, retry] of this.retries) {
      if (retry.at === undefined || retry.at > now) continue;
      retry.at = undefined;
      if (isInUse(agent)) this.read(agent);
    }
  }
}
