import { fencerOver } from '../../../lib/clients/fencer/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import { GUEST, REMOTE } from './configuration.js';
import type { Faults } from './faults.js';
import { DAEMONS } from './machine.js';
import { ticket } from './operator.js';
import type { Oracle } from './oracle.js';
import type { Site } from './site.js';
import { OUTAGE_DEADLINE_MS, recoveryDelayOf } from './timings.js';

const RETRY_INTERVAL_MS = 5000;
/** For the others to notice that the DC is silent. */
const SILENCE_MS = 40_000;

/** A fault that nobody repairs. The nodes that are left have quorum and can fence, so they must restore all services. */
export class Outage {
  private allowance = OUTAGE_DEADLINE_MS;
  private readonly lost = new Set<string>();
  /** Nodes and resources whose restart is in order. */
  private readonly disturbed = new Set<string>();
  private isRevoking = false;
  private isHanging = false;

  constructor(
    private readonly site: Site,
    private readonly oracle: Oracle,
    private readonly faults: Faults,
  ) {}

  /** Milliseconds within which the services must be restored. */
  get deadline(): number {
    return this.allowance + Math.max(1, this.lost.size) * recoveryDelayOf(this.site.configuration.timings);
  }

  private get survivors(): Member[] {
    return this.site.nodelist.filter(({ name }) => !this.lost.has(name));
  }

  private pickVictim(): Member {
    const { random, dc } = this.site;
    return dc && !this.lost.has(dc.node.name) && random.chance(0.5) ? dc.node : random.pick(this.survivors);
  }

  begin(): void {
    const { random, configuration, nodelist, qdevice } = this.site;
    this.faults.rebootsFencedNodes = false;
    this.oracle.restarts.forbid((...names) => !names.some((name) => this.lost.has(name) || this.disturbed.has(name)));
    const restartsFailed = (configuration.operations['monitor']?.['on-fail'] ?? 'restart') === 'restart';
    if (configuration.lossPolicy && random.chance(0.7)) this.revokeTicket();
    else if (configuration.fencing === 'power' && restartsFailed && random.chance(0.25))
      this.hangFencing(this.pickVictim());
    else if (random.chance(0.25)) this.hang(this.pickVictim());
    else if ((nodelist.length > 2 || qdevice) && random.chance(0.4)) this.cut(this.pickVictim());
    else this.powerOff(this.pickVictim());
  }

  /** The loss policy must take effect, also if a node fails meanwhile. */
  private revokeTicket(): void {
    const { site, oracle } = this;
    const fences = site.configuration.lossPolicy === 'fence';
    site.note('*** the ticket is revoked for good');
    if (fences) for (const node of site.reality.places('t')) this.lost.add(node);
    oracle.ticket.revoking();
    this.isRevoking = true;
    const revoke = async () => {
      if (!this.isRevoking) return;
      // The command may die with its node.
      site.timeline.after(RETRY_INTERVAL_MS, revoke);
      if (!(await site.change(site.dc, ticket(false))) || !this.isRevoking) return;
      this.isRevoking = false;
      oracle.ticket.lose();
      if (!fences && site.random.chance(0.6)) this.powerOff(this.pickVictim());
    };
    void revoke();
  }

  /** A second loss, if the cluster is large enough for it. */
  worsen(): void {
    const { nodelist, qdevice } = this.site;
    const votes = this.survivors.length - 1 + (qdevice ? 1 : 0);
    if (this.lost.size > 0 && !this.isRevoking && !this.isHanging && votes * 2 > nodelist.length + (qdevice ? 1 : 0))
      this.powerOff(this.pickVictim());
  }

  private powerOff({ name }: Member): void {
    this.site.note(`*** ${name}: fails for good`);
    this.lost.add(name);
    this.faults.crash(name);
  }

  private cut(node: Member): void {
    this.site.note(`*** ${node.name}: is cut off for good`);
    this.lost.add(node.name);
    this.oracle.restarts.nodeLost(node.name);
    // Without quorum it may stop the remote node's resources before another node connects.
    if (this.site.remote.host === node.name) this.disturbed.add(REMOTE);
    if (this.site.qdevice) this.site.qdevice.reachesCutOff = false;
    this.faults.cutOff([node]);
  }

  /** Some of a node's daemons hang for good. Unless it is the DC, that shows only at the next election. */
  hang(victim: Member): void {
    const { site, faults } = this;
    const { random, configuration } = site;
    const isDc = victim === site.dc?.node;
    const vital = isDc ? random.pick(['controller', 'cib'] as const) : 'controller';
    const daemons = DAEMONS.filter((daemon) => daemon === vital || random.chance(0.4));
    const timeoutOf = (option: string, usual: number) =>
      1000 * Number.parseInt(String(configuration.options[option] ?? usual), 10);
    const timeout = daemons.includes('controller')
      ? timeoutOf('election-timeout', 120)
      : timeoutOf('join-integration-timeout', 180);
    site.note(`*** ${victim.name}: ${daemons.join(', ')} hang for good`);
    this.allowance += SILENCE_MS + timeout;
    this.lost.add(victim.name);
    this.oracle.restarts.nodeLost(victim.name);
    this.isHanging = true;
    faults.hang(victim, daemons);
    if (isDc && random.chance(0.5)) return;
    const other = random.pick(this.survivors);
    // That node would reboot instead of causing an election, so the hang shows only when its own node crashes.
    if (site.machineOf(other.name)?.env['PCMK_fail_fast']) {
      if (!isDc) faults.crash(victim.name);
      return;
    }
    for (const name of [other.name, REMOTE, GUEST]) this.disturbed.add(name);
    faults.kill(other, 'controller', 0);
  }

  /** An operator's reboot of a healthy node hangs, and a service fails meanwhile. */
  hangFencing({ name }: Member): void {
    const { site } = this;
    const [machine] = site.machines.values();
    site.note(`*** ${name}: its requested reboot hangs, and a fails`);
    site.switchFaults.hanging = 1;
    machine
      ?.connect(machine.system, 'fencer', 'stonith_admin')
      .then((connection) =>
        fencerOver(connection).fence({ target: name, action: 'reboot', timeout: 2 * this.deadline }),
      );
    this.disturbed.add('a').add('b');
    this.oracle.checksDependencies = false;
    for (const place of site.reality.places('a')) site.reality.set(place, 'a', undefined);
  }

  /** Its connection is then tried again and again, and starts wait for each attempt to time out. */
  get isRemoteOff(): boolean {
    return this.site.configuration.remote !== undefined && !this.site.remote.isUp;
  }

  get isOver(): boolean {
    const { dc, reality } = this.site;
    const isAbandoned = [...this.lost].every((name) => reality.of(name).size === 0 || reality.revoked.has(name));
    return (
      !this.isRevoking &&
      isAbandoned &&
      (dc?.controller?.controller.state === 'S_IDLE' || this.isRemoteOff) &&
      this.oracle.runsAsConfigured(this.survivors)
    );
  }
}
