import type { Request } from '../../../cib/operations/request.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { ResourceAction } from '../../../lib/clients/executor/executor.js';
import type { Machine } from './machine.js';
import type { Site } from './site.js';

/** How long an operator's change can be delayed, as by a stall of the cluster layer. */
const IN_FLIGHT_MS = 60_000;

type Standby = readonly [node: string, isStandby: boolean | undefined];

/** The nodes that a request or a CIB mentions, and whether it has them in standby. */
function standbyOf(top: Request['input']): Standby[] {
  const nodes = [...(top?.walk() ?? [])].filter(({ name }) => name === 'node');
  return nodes.map((node) => {
    const value = [...node.walk()].find((pair) => pair.get('name') === 'standby')?.get('value');
    return [node.get('uname') ?? '', value === undefined ? undefined : value === 'on' || value === 'true'];
  });
}

/** A node joins in its start state, and an operator's later choice holds until the node starts again. */
export class StartStateRules {
  /** The nodes that have started for standby, and that no operator has tried to put online since. */
  private readonly inStandby = new Set<string>();
  /** By node, the start in which an operator has put it online after its join. */
  private readonly released = new Map<string, Machine>();
  /** By `NODE IS_STANDBY`, until when such a request of an operator may be in flight. */
  private readonly inFlightUntil = new Map<string, number>();

  constructor(private readonly site: Site) {}

  private isInFlight(node: string, isStandby: boolean): boolean {
    return this.site.timeline.now < (this.inFlightUntil.get(`${node} ${isStandby}`) ?? 0);
  }

  nodeStarts({ node: { name }, startsInStandby }: Machine): void {
    if (startsInStandby && !this.isInFlight(name, false)) this.inStandby.add(name);
    else this.inStandby.delete(name);
  }

  operatorActs(request: Request): void {
    for (const { input } of request.requests ?? [request])
      for (const [node, isStandby] of standbyOf(input)) {
        if (isStandby === undefined) continue;
        (isStandby ? this.released : this.inStandby).delete(node);
        this.inFlightUntil.set(`${node} ${isStandby}`, this.site.timeline.now + IN_FLIGHT_MS);
      }
  }

  /** The cluster has acknowledged that this node is online. */
  nodeReleased(machine: Machine): void {
    if (!this.isInFlight(machine.node.name, true)) this.released.set(machine.node.name, machine);
  }

  /** @returns the violation, if this is one */
  checkAction(node: string, { action, resource }: ResourceAction): string | undefined {
    const isStart = action === 'start' || action === 'migrate_from';
    return isStart && this.inStandby.has(node) ? `${resource} starts on ${node}, which began in standby` : undefined;
  }

  /**
   * @param cib of the quorate partition
   * @returns the violation, if there is one
   */
  checkCib(cib: string): string | undefined {
    if (this.released.size === 0) return undefined;
    const isUndone = ([node, isStandby]: Standby) =>
      isStandby && this.released.has(node) && this.released.get(node) === this.site.machineOf(node);
    const [node] = standbyOf(parseXml(cib).child('configuration')).find(isUndone) ?? [];
    return node && `${node} is in standby again without a new start`;
  }
}
