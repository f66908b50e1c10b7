/** Records with which parameter the agents run their services, and when nodes are fenced. */
import type { Outcome } from '../../../lib/outcome/outcome.js';
import type { Site } from './site.js';

/** For an event to reach the client, and for the client's last requests. */
export const LATENCY_MS = 300;

export class DeployWitness {
  /** `RESOURCE NODE` of the instances that were last started with the new parameter. */
  private readonly edited = new Set<string>();
  /** When a fencer first reported each node as fenced. */
  private readonly fenced = new Map<string, number>();

  constructor(private readonly site: Site) {
    site.reality.onEnd((node, { resource, action, parameters }, { exit }) => {
      if (action === 'start' && exit === 0 && parameters['state'] === 'edited') this.edited.add(`${resource} ${node}`);
      else if (action === 'start') this.edited.delete(`${resource} ${node}`);
    });
    site.onFencingResult = ({ target, state }) => {
      if (state === 'success' && !this.fenced.has(target)) this.fenced.set(target, site.timeline.now);
    };
  }

  runsEdited(id: string): boolean {
    return this.site.reality.places(id).some((node) => this.edited.has(`${id} ${node}`));
  }

  /** @param outcome of a command that has just ended; a refused one has none */
  unnamedFencings(outcome: Outcome | undefined): string[] {
    const named = [...(outcome?.fenced ?? []), ...(outcome?.trial?.fenced ?? [])];
    const known = [...this.fenced].filter(([, at]) => outcome && at < this.site.timeline.now - LATENCY_MS);
    return known.flatMap(([node]) => (named.includes(node) ? [] : node));
  }
}
