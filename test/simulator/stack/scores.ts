import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { Site } from './site.js';

/** Of remote and guest nodes. */
const DEFAULT_SCORE = 5;

/** The promotion scores that the agent of `db` sets after each action, as with `crm_attribute --promotion`. */
export class AgentScores {
  private readonly byNode: Map<string, number>;

  constructor(private readonly site: Site) {
    const { promotionScores = [], agentSetsScores } = site.configuration;
    this.byNode = new Map(promotionScores.map((score, at) => [`node${at + 1}`, score]));
    site.reality.onEnd((node, { resource, action }) => {
      if (agentSetsScores && resource === 'db' && action !== 'notify') this.report(node);
    });
  }

  of(node: string): number {
    return this.byNode.get(node) ?? DEFAULT_SCORE;
  }

  /** The agent reports it at its next monitor. */
  set(node: string, score: number): void {
    this.byNode.set(node, score);
  }

  private report(node: string): void {
    const { site } = this;
    const remote = site.remotes.get(node);
    const machine = site.machineOf(remote?.host ?? node);
    const value = site.reality.of(node).has('db') ? String(this.of(node)) : undefined;
    machine
      ?.connect(machine.system, 'attributes', 'crm_attribute')
      .then((connection) => attributesOver(connection).update([{ name: 'master-db', value, node, remote: !!remote }]))
      .catch(() => {});
  }
}
