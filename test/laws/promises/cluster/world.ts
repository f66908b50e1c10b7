/** A cluster with the case's agents, and direct access to its CIB. */
import type { Request } from '../../../../cib/operations/request.js';
import { ignoreCibError } from '../../../../cib/result/error.js';
import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { localDaemons } from '../../../../lib/command/daemons.js';
import { withoutSignalHandlers } from '../../../../lib/os/before-signal.js';
import { rollBackOverdue } from '../../../../lib/outcome/abandoned-lease.js';
import { EPOCH_MS } from '../../../simulator/host.js';
import { type Intent, type Spelling, TICKET } from '../cases/case.js';
import { edited } from '../cases/forms.js';
import type { AgentCall, Client, Cluster, ClusterEvents } from './cluster.js';
import { type Program, Programs } from './programs.js';
import { primitiveOf, Witness } from './witness.js';

/** For the cluster to notice a change, or the result of a monitor. */
const REACTION_MS = 3000;
const SETTLE_LIMIT_MS = 400_000;

export class World<Kind extends Cluster = Cluster> implements ClusterEvents {
  readonly cluster: Kind;
  readonly witness: Witness;
  readonly programs: Programs;
  readonly transcript: string[] = [];
  /** When the cluster began to revert a lease. */
  readonly takeovers: { revision: string; time: number }[] = [];
  /** The cluster node that is away. There is at most one, so that the others keep quorum. */
  absentNode: string | undefined;
  onRollback = (_program: Program): void => {};
  fails = (_node: string, _call: AgentCall): boolean => false;

  /** @param pristine the configuration before any bystander */
  constructor(
    readonly pristine: Element,
    readonly hasFencing: boolean,
    makeCluster: (initial: Element, events: ClusterEvents) => Kind,
  ) {
    // A cluster's history has at least one change.
    this.cluster = makeCluster(edited(pristine, [{ kind: 'describe', target: 'db' }]), this);
    this.witness = new Witness(this.cluster);
    this.programs = new Programs(this.cluster);
    this.cluster.reality.onEnd((node, { resource, action }, { exit }) => {
      const name = { ping: 'pingd', replica: 'master-replica' }[primitiveOf(resource)];
      if (name && exit === 0 && (action === 'start' || action === 'stop'))
        this.cluster.setAttribute(node, name, action === 'start' ? '10' : undefined);
    });
  }

  /** Milliseconds since 1970. */
  get now(): number {
    return EPOCH_MS + this.cluster.timeline.now;
  }

  note(text: string): void {
    this.transcript.push(text);
  }

  fenced(node: string): void {
    this.note(`${node} is fenced`);
    this.witness.noteFencing(node);
  }

  async rollBack(client: Client, revision: string): Promise<void> {
    this.takeovers.push({ revision, time: this.now });
    await this.programs.run(client, async (program) => {
      this.onRollback(program);
      const context = { ...localDaemons({}, 'rollback'), now: program.now, sleep: program.sleep };
      const rolling = async () =>
        rollBackOverdue(await program.openCib('metronome-rollback', undefined), revision, context);
      const end = await withoutSignalHandlers(rolling).catch(ignoreCibError);
      this.note(`the cluster reverts ${revision}: ${JSON.stringify(end)}`);
    });
  }

  pass(milliseconds: number): Promise<void> {
    return new Promise((resolve) => this.cluster.timeline.after(milliseconds, resolve));
  }

  /** Waits until the cluster has been idle for a while. */
  async settle(): Promise<void> {
    const deadline = this.now + SETTLE_LIMIT_MS;
    for (let idleMs = 0; idleMs < REACTION_MS; idleMs = this.cluster.isIdle ? idleMs + 1000 : 0) {
      await this.pass(1000);
      if (this.now > deadline) throw new Error('the cluster does not become idle');
    }
  }

  /** Repeats the work if it loses its node. */
  private async asOperator<T>(
    work: (call: (request: Request) => Promise<Element | undefined>) => Promise<T>,
  ): Promise<T> {
    const attempt = async (program: Program): Promise<[T]> => {
      const client = await program.openCib('crm', 'crm configure edit');
      return [await work(async (request) => (await client.call(request)).output)];
    };
    return ((await this.programs.run(this.cluster.client(false), attempt)) ?? [await this.asOperator(work)])[0];
  }

  query(): Promise<Element> {
    return this.asOperator(async (call) => (await call({ operation: 'query' })) as Element);
  }

  async hasTrial(): Promise<boolean> {
    return (await this.asOperator((call) => call({ operation: 'trial' }))) !== undefined;
  }

  /** Bypasses the front ends, as do `configure` and `carryOut`. */
  async send(request: Request): Promise<void> {
    await this.asOperator((call) => call(request));
  }

  configure(cib: Element): Promise<void> {
    return this.send({ operation: 'replace', section: 'configuration', input: cib.child('configuration') });
  }

  async carryOut(intents: readonly Intent[], spelling?: Spelling): Promise<void> {
    for (const intent of intents) {
      if (intent.kind !== 'ticket') continue;
      const input = parseXml(`<tickets><ticket_state id="${TICKET}" granted="${intent.isOn}"/></tickets>`);
      await this.send({ operation: 'modify', section: 'status', options: { canCreate: true }, input });
    }
    if (intents.some(({ kind }) => kind !== 'ticket'))
      await this.configure(edited(await this.query(), intents, spelling));
  }
}
