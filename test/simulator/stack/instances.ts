import type { Site } from './site.js';

export const INSTANCE = /^u(?::\d+)?$/;

/** The oracle's rules for the clone of `u`, whose options vary, and for `x`, which operators delete and rename. */
export class InstanceRules {
  /** While an operator changes `globally-unique`, two nodes may run instances with the same number. */
  isRenaming = false;

  constructor(private readonly site: Site) {}

  private option(name: string, otherwise: number): number {
    return Number(this.site.configuration.instances?.[name] ?? otherwise);
  }

  /** The instances that run with access to the shared disk. */
  private get running(): { readonly name: string; readonly isPromoted: boolean }[] {
    const { reality, hosts } = this.site;
    return hosts
      .filter(({ name }) => !reality.revoked.has(name))
      .flatMap(({ name }) => [...reality.of(name)].filter(([resource]) => INSTANCE.test(resource)))
      .map(([name, activity]) => ({ name, isPromoted: activity === 'promoted' }));
  }

  private copiesOf(resource: string): string[] {
    const { reality } = this.site;
    return reality.places(resource).filter((node) => !reality.revoked.has(node));
  }

  /** Instances are balanced anew when a node is lost, and `x` is ordered after them. */
  mayRestart(resource: string): boolean {
    return this.site.configuration.instances !== undefined && (resource === 'x' || INSTANCE.test(resource));
  }

  /** @returns the violation, if there is one */
  check(): string | undefined {
    const { running } = this;
    const numbered = this.isRenaming ? [] : running.map(({ name }) => name).filter((name) => name !== 'u');
    const twice = ['x', 'y', ...numbered].find((resource) => this.copiesOf(resource).length > 1);
    if (twice) return `${twice} runs on ${this.copiesOf(twice).join(' and ')}`;
    const promoted = running.filter(({ isPromoted }) => isPromoted).length;
    return promoted > this.option('promoted-max', 1) ? `${promoted} instances of u are promoted` : undefined;
  }

  /** @param nodes how many cluster nodes are serving */
  areAsConfigured(nodes: number): boolean {
    const { instances, hasExtra } = this.site.configuration;
    const { running } = this;
    const wanted = instances ? Math.min(this.option('clone-max', 0), nodes * this.option('clone-node-max', 1)) : 0;
    const hosts = this.site.hosts.filter(({ name }) =>
      [...this.site.reality.of(name).keys()].some((id) => INSTANCE.test(id)),
    );
    const room = Math.min(wanted, hosts.length * this.option('promoted-node-max', 1), this.option('promoted-max', 1));
    const promoted = running.filter(({ isPromoted }) => isPromoted).length;
    const needsExtra = hasExtra && (!instances || wanted >= this.option('clone-min', 1));
    return (
      running.length === wanted &&
      (instances?.['promotable'] !== 'true' || (promoted >= Math.min(room, 1) && promoted <= room)) &&
      (!needsExtra || this.copiesOf('x').length === 1)
    );
  }
}
