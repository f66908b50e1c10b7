import type { Process } from './process.js';
import type { Site } from './site.js';

/** Who still knows that a node runs nothing. Without such a witness, start-up fencing applies to the node. */
export class Witnesses {
  /** By node, its controller and since when that has been joined in a quorate partition. */
  private readonly joined = new Map<string, { readonly controller: Process | undefined; readonly since: number }>();
  /** When each node was last fenced or shut down. */
  private readonly downAt = new Map<string, number>();

  constructor(private readonly site: Site) {}

  private controllerOf(name: string): Process | undefined {
    return this.site.machineOf(name)?.processes.get('controller');
  }

  join(name: string): void {
    const controller = this.controllerOf(name);
    if (this.joined.get(name)?.controller !== controller && this.site.isInMajority(name))
      this.joined.set(name, { controller, since: this.site.timeline.now });
  }

  /** It has failed, or lost quorum. */
  lose(name: string): void {
    this.joined.delete(name);
  }

  noteDown(name: string): void {
    this.lose(name);
    this.downAt.set(name, this.site.timeline.now);
  }

  knowOf(name: string): boolean {
    const downAt = this.downAt.get(name) ?? -Infinity;
    return [...this.joined].some(([, { controller, since }]) => since < downAt && controller?.hasCrashed === false);
  }
}
