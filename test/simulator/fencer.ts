import type {
  DeviceResult,
  Fencer,
  FencingAction,
  FencingDevice,
  FencingLevel,
} from '../../daemon/clients/fencer/fencer.js';
import type { Membership } from '../../daemon/clients/membership/membership.js';
import type { Configuration } from '../../daemon/fencer/configuration.js';
import type { AgentTraits } from '../../daemon/fencer/device.js';
import { FencerDriver } from '../../daemon/fencer/driver.js';
import type { AgentRun } from '../../daemon/fencer/local.js';
import type { Host } from './host.js';
import type { Random } from './random.js';

const TRAITS: AgentTraits = {
  actions: ['on', 'off', 'reboot', 'list', 'status', 'monitor'],
  ...{ unfences: false, onTarget: [], targetParameter: 'port' },
};

/** How often the switches of simulated power supplies misbehave. */
export interface Faults {
  readonly failing: number;
  /** Answers after the time that it may take. */
  readonly late: number;
  /** Reports its success only after the node has had time to boot. */
  readonly slow?: number;
}

/** The power supply of all nodes: what was really switched, and when. */
export class PowerTwin {
  readonly switched: { readonly target: string; readonly action: string; readonly at: number }[] = [];

  constructor(
    private readonly random: Random,
    private readonly faults: Faults,
    /** What happens to a node that is switched off. */
    private readonly cut: (target: string, fencer: Host) => void,
  ) {}

  run({ parameters, timeout }: AgentRun, host: Host): Promise<DeviceResult> {
    const { action = '', nodename: target = '' } = parameters;
    const answer = (exitStatus: number, delay: number, status: DeviceResult['status'] = 'done') =>
      new Promise<DeviceResult>((resolve) => {
        host.after(delay, () => resolve({ status, exitStatus, reason: '', output: '' }));
      });
    if (this.random.chance(this.faults.late)) return answer(1, timeout, 'timeout');
    const delay = this.random.between(10, 2000);
    if (this.random.chance(this.faults.failing)) return answer(1, delay);
    if (action === 'off' || action === 'reboot') {
      // The node is off before the switch says so.
      host.after(delay, () => {
        this.switched.push({ target, action, at: host.timeline.now });
        this.cut(target, host);
      });
    }
    const { slow } = this.faults;
    return answer(0, delay + (slow && this.random.chance(slow) ? this.random.between(1, 15_000) : 1));
  }
}

/** The fencer of a simulated node. */
export class FencerTwin {
  private constructor(readonly driver: FencerDriver) {}

  static async start(host: Host, membership: Membership, random: Random, power: PowerTwin): Promise<FencerTwin> {
    const driver = await FencerDriver.start({
      ...{ membership, clock: host.clock, log: () => {}, panic: () => {} },
      random: () => random.next(),
      uuid: () => `${random.next()}`.slice(2),
      run: (run) => power.run(run, host),
      describe: async () => TRAITS,
    });
    return new FencerTwin(driver);
  }

  configure(devices: readonly FencingDevice[], levels: readonly FencingLevel[]): Promise<void> {
    const configuration: Configuration = { devices, levels, watchdog: undefined, hasAttribute: () => false };
    return this.driver.configure(configuration);
  }

  /** As the controller and tools see it. */
  client(name: string): Pick<Fencer, 'fence' | 'history' | 'confirm' | 'onEvent'> {
    const ask = async (request: Parameters<FencerDriver['ask']>[0]) => this.driver.ask(request, name);
    return {
      fence: (request) => ask({ kind: 'fence', request }) as Promise<FencingAction>,
      confirm: (target) => ask({ kind: 'confirm', target }) as Promise<FencingAction>,
      history: (target) => ask({ kind: 'history', target }) as Promise<readonly FencingAction[]>,
      onEvent: (listener) => this.driver.onEvent(listener),
    };
  }

  stop(): void {
    this.driver.stop();
  }
}
