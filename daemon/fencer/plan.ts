import type { FencingActionName } from '../../lib/clients/fencer/fencer.js';
import type { Levels } from '../../lib/fencing/topology.js';
import type { Phase } from './answers.js';

/** The parts of an operation that the plan needs. */
interface PlannedOperation {
  readonly target: string;
  readonly action: FencingActionName;
  readonly client: string;
  readonly origin: string;
}

/** An operation's position in the topology. A reboot by several devices is remapped to all `off`, then all `on`. */
export class TopologyWalk {
  phase: Phase = 'requested';
  action: FencingActionName;
  hasLevels = false;
  level = 0;
  /** The level's devices, and the remaining ones. */
  private levelDevices: readonly string[] = [];
  private remaining: readonly string[] = [];
  /** Devices that must be used to unfence, whatever the level. */
  required: readonly string[] = [];

  constructor(
    private readonly operation: PlannedOperation,
    private readonly levels: () => Levels | undefined,
    private readonly log: (text: string) => void,
  ) {
    this.action = operation.action;
  }

  /** The next device; undefined without a topology, where any capable device may be used. */
  get device(): string | undefined {
    return this.remaining[0];
  }

  /** The level's devices if the next one is its first, and otherwise none; undefined without a topology. */
  get beginning(): readonly string[] | undefined {
    if (!this.hasLevels) return undefined;
    return this.remaining === this.levelDevices ? this.levelDevices : [];
  }

  require(device: string): void {
    if (!this.required.includes(device)) this.required = [...this.required, device];
  }

  /**
   * Go on to the next level.
   * @returns whether there is one
   */
  nextLevel(what = 'fencing'): boolean {
    const levels = this.levels();
    if (!levels) return false;
    this.hasLevels = true;
    this.undoRemap();
    const { target, client, origin } = this.operation;
    const next = [...levels].find(([index]) => index > this.level);
    if (!next) {
      this.log(`All ${what} options targeting ${target} for client ${client}@${origin} failed`);
      return false;
    }
    [this.level, this.levelDevices] = next;
    this.remaining = this.levelDevices;
    if (this.levelDevices.length > 1 && this.action === 'reboot') {
      this.log(`Remapping multiple-device reboot targeting ${target} to 'off'`);
      this.phase = 'off';
      this.action = 'off';
    }
    return true;
  }

  /**
   * The current device has succeeded or is skipped.
   * @returns whether the level has another
   */
  advance(): boolean {
    const [device, ...remaining] = this.remaining;
    this.remaining = remaining;
    if (this.phase === 'requested' && this.action === 'on') {
      this.required = this.required.filter((id) => id !== device);
      if (this.remaining.length === 0) this.remaining = this.required;
    }
    if (this.remaining.length === 0 && this.phase === 'off') this.turnOn();
    return this.remaining.length > 0;
  }

  private turnOn(): void {
    const { target, client } = this.operation;
    this.log(`Remapped 'off' targeting ${target} complete, remapping to 'on' for ${client}`);
    this.phase = 'on';
    this.action = 'on';
    // Devices with automatic unfencing run `on` when the node joins.
    this.remaining = this.levelDevices.filter((device) => !this.required.includes(device));
  }

  undoRemap(): void {
    if (this.phase === 'requested') return;
    this.log(`Undoing remap of reboot targeting ${this.operation.target} for ${this.operation.client}`);
    this.phase = 'requested';
    this.action = 'reboot';
  }
}
