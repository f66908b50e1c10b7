/** Recognises the violations that docs/limits-reference.md documents, each only in the circumstances that it names. */
import type { Request } from '../../../cib/operations/request.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Site } from './site.js';

/** Words of docs/limits-reference.md. */
export const KNOWN_LIMITS = {
  lostDestination: 'can start on its old node again, if its destination fails',
  deletedBlock: 'also removes its `on-fail=block`, so its node is fenced',
} as const;

interface Begun {
  readonly node: string;
  readonly request: ResourceAction;
  /** The nodes that its controller counted as joined. */
  readonly peers: readonly string[];
}

export class KnownLimits {
  /** The actions so far, without recurring monitors. */
  private readonly begun: Begun[] = [];
  /** By `NODE RESOURCE`, whether the last stop has failed. */
  private readonly failedStops = new Map<string, boolean>();
  private readonly deleted = new Set<string>();

  constructor(private readonly site: Site) {
    site.reality.onEnd((node, { resource, action }, { exit }) => {
      if (action === 'stop') this.failedStops.set(`${node} ${resource}`, exit !== 0);
    });
  }

  private controllerFor(node: string) {
    return this.site.machineOf(this.site.remotes.get(node)?.host ?? node)?.controller?.controller;
  }

  actionBegins(node: string, request: ResourceAction): void {
    if (request.interval > 0) return;
    const controller = this.controllerFor(node);
    const peers = controller?.nodes.all().filter((peer) => peer.controller === 'joined') ?? [];
    this.begun.push({ node, request, peers: peers.map(({ name }) => name) });
  }

  operatorActs(request: Request): void {
    for (const { operation, xpath = '' } of request.requests ?? [request]) {
      const [, id] = /primitive\[@id='(\w+)'/.exec(xpath) ?? [];
      if (operation === 'delete' && id) this.deleted.add(id);
    }
  }

  explain(violation: string): string | undefined {
    const [, resource, place] = /^healthy (\S+) restarts on (\w+)$/.exec(violation) ?? [];
    if (resource && place) return this.explainRestart(resource, place);
    const [, fenced] = /^healthy (\w+) was fenced$/.exec(violation) ?? [];
    return fenced && this.hasLostBlock(fenced) ? KNOWN_LIMITS.deletedBlock : undefined;
  }

  private last(node: string, resource: string, action: string): Begun | undefined {
    return this.begun.findLast(
      (each) => each.node === node && each.request.resource === resource && each.request.action === action,
    );
  }

  private explainRestart(resource: string, node: string): string | undefined {
    const stop = this.last(node, resource, 'stop');
    if (!stop || this.site.configuration.resourceDefaults['resource-stickiness']) return undefined;
    return stop.peers.some((peer) => !this.site.machineOf(peer)) ? KNOWN_LIMITS.lostDestination : undefined;
  }

  private hasLostBlock(node: string): boolean {
    const blocks = this.site.configuration.operations['stop']?.['on-fail'] === 'block';
    return blocks && [...this.deleted].some((resource) => this.failedStops.get(`${node} ${resource}`));
  }
}
