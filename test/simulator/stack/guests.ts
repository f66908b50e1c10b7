import { CONTAINER, GUEST, replicasOf } from './configuration.js';
import type { Features } from './features.js';
import { RemoteHost } from './remote.js';
import type { Site } from './site.js';

const GUEST_BOOT_MS = 3000;

/** A guest node, which runs as long as its virtual machine or container. */
export class Guest {
  readonly host: RemoteHost;
  private isContainerRunning = false;
  private cancelBoot = (): void => {};

  constructor(
    name: string,
    readonly container: string,
    private readonly site: Site,
  ) {
    this.host = new RemoteHost(name, site, () => site.reality.places(container).length > 0);
  }

  followContainer(): void {
    const { reality, timeline, random } = this.site;
    const isRunning = reality.places(this.container).length > 0;
    if (isRunning === this.isContainerRunning) return;
    this.isContainerRunning = isRunning;
    this.cancelBoot();
    if (isRunning) this.cancelBoot = timeline.after(random.between(0, GUEST_BOOT_MS), () => this.host.boot());
    else this.host.powerOff();
  }
}

/** The virtual machine's guest, and then the replicas of the bundle. */
export const guestsOf = (site: Site, features: Features): Guest[] =>
  [{ node: GUEST, container: CONTAINER }, ...replicasOf(features)].map(
    ({ node, container }) => new Guest(node, container, site),
  );
