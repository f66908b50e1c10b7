import type { Dc } from '../dc/dc.js';
import type { DcHost } from '../dc/host.js';
import type { Join } from '../nodes/join.js';
import type { Standing } from '../nodes/standing.js';
import type { HostedResources } from '../operations/hosted.js';
import type { ControllerState } from '../states.js';
import type { Candidacy, ElectionResult } from './candidacy.js';
import { type Candidate, elect } from './election.js';

export interface LeadershipHost extends DcHost {
  readonly candidacy: Candidacy;
  readonly join: Join;
  readonly standing: Standing;
  readonly resources: HostedResources;
  /** Monotonic milliseconds. */
  readonly quorumChangedAt: number;
}

/** Tracks which node is the DC, as one controller sees it. Terms begin and end only here. */
export class Leadership {
  /** Id of the node that was elected last. */
  dcNode: number | undefined;
  /** The DC has announced that it has no action in flight. */
  isDcIdle = false;
  /** The DC role, while this node has it. */
  dc: Dc | undefined;

  /** @param newTerm creates the DC role, given the nodes whose history is in the CIB from the previous term */
  constructor(
    private readonly host: LeadershipHost,
    private readonly newTerm: (continuing: readonly number[]) => Dc,
  ) {}

  /** All controllers get here with the same candidates, at the same place in the message order. */
  finishElection({ candidates, silent }: ElectionResult): void {
    const { nodes, ledger, candidacy, self, state, log } = this.host;
    const winner = elect(candidates);
    if (!winner || state === 'S_STOPPING') return;
    for (const { node, hasServed } of candidates) if (hasServed) ledger.noteServing(nodes.get(node));
    const silenced = nodes.markSilent(silent);
    for (const { name } of silenced)
      log('error', `Node ${name} did not answer the DC election within election-timeout`);
    if (winner.node === self.id) {
      if (this.dc) this.dc.reelected(candidates);
      else this.takeOver(candidates);
      this.dc?.controllersChanged([], silenced);
      return;
    }
    candidacy.noteDcAlive();
    if (winner.node === this.dcNode) return;
    if (this.dc) log('notice', `Another DC detected: ${winner.name}`);
    log('info', `Set DC to ${winner.name} (${winner.featureSet})`);
    this.endTerm('S_PENDING', 'I_JOIN_OFFER');
    this.dcNode = winner.node;
  }

  private takeOver(candidates: readonly Candidate[]): void {
    const { host } = this;
    this.endTerm('S_ELECTION', 'I_ELECTION');
    const continuing = host.candidacy.continuing(candidates, host.join.lastTerm);
    this.dcNode = host.self.id;
    host.emit({ kind: 'watch-status', isOn: true });
    this.dc = this.newTerm(continuing);
    host.enter('S_INTEGRATION', 'I_ELECTION_DC');
    host.log('info', 'Taking over DC status for this partition');
    if (!host.standing.isEstablished && host.isQuorate()) this.dc.quorumChanged(host.quorumChangedAt);
  }

  /** Stop acting for the current DC, whether that is this node or another. */
  endTerm(state: ControllerState, input: string): void {
    const { host } = this;
    if (this.dc) host.emit({ kind: 'watch-status', isOn: false });
    this.dc = undefined;
    this.dcNode = undefined;
    this.isDcIdle = false;
    host.join.abandon();
    host.resources.dropUnstarted();
    if (host.state !== 'S_STOPPING') host.enter(state, input);
  }

  resign(reason: string): void {
    this.host.log('error', `Resigning as DC: ${reason}`);
    this.endTerm('S_ELECTION', 'I_ELECTION');
    this.host.candidacy.resigned();
  }
}
