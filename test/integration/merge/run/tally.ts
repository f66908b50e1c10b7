/** Counts what the cases covered. */
import { isReplayable } from '../oracle/replay.js';
import type { Flow, Verdict } from './flows.js';

/** Both sides of some case must edit each of these. */
const KINDS = [
  'primitive',
  'op',
  'conditional set',
  'template',
  'group',
  'clone',
  'bundle',
  'port-mapping',
  'storage-mapping',
  'node',
  'crm_config',
  'rsc_defaults',
  'op_defaults',
  'tag',
  'fencing-level',
  'alert',
  'recipient',
  'rsc_location',
  'rsc_colocation',
  'rsc_order',
  'rsc_ticket',
  'rule',
  'resource_set',
  'acl_role',
  'acl_permission',
  'acl_target',
  'acl_group',
];

export class Tally {
  private readonly counts = new Map<string, number>();

  get cases(): number {
    return this.of('cases');
  }

  add(flow: Flow, { mine, theirs, outcome, isUnrelated, kinds = [] }: Verdict): void {
    this.count('cases');
    this.count('commands', mine.commands.length + theirs.commands.length);
    this.count('effective', mine.steps.length + theirs.steps.length);
    this.count(outcome);
    if (outcome === 'void') return;
    const group = `${flow === 'undo' || flow === 'rollback' ? flow : 'merge'}, ${isUnrelated ? 'unrelated' : 'related'}`;
    this.count(group);
    this.count(`${group} ${outcome}`);
    if (outcome === 'clean' && isReplayable(mine.steps) && isReplayable(theirs.steps)) this.count('replayable');
    for (const kind of kinds) this.count(kind);
  }

  summary(): string[] {
    const groups = ['merge', 'undo'].flatMap((flow) => [`${flow}, related`, `${flow}, unrelated`]);
    return [
      `${this.cases} cases, ${this.percent('void', 'cases')} void; ${this.percent('effective', 'commands')} of ${this.of('commands')} commands had an effect`,
      ...groups.map((group) => `${group}: ${this.percent(`${group} conflict`, group)} of ${this.of(group)} conflict`),
      `rollback: ${this.of('rollback, related')} related, ${this.of('rollback, unrelated')} unrelated`,
      `${this.percent('replayable', 'clean')} of ${this.of('clean')} clean results had commands that can be replayed`,
      `edited on both sides: ${KINDS.map((kind) => `${kind} ${this.of(kind)}`).join(', ')}`,
    ];
  }

  /** The ways in which the cases fell short of testing anything. */
  gaps(): string[] {
    const shares = [
      ['effective', 'commands', 0.6],
      ['clean', 'cases', 0.4],
      ['replayable', 'clean', 0.3],
      ['merge, related clean', 'cases', 0.05],
      ['merge, related conflict', 'cases', 0.05],
      ['merge, unrelated', 'cases', 0.05],
    ] as const;
    return [
      ...shares
        .filter(([part, whole, least]) => this.of(part) < least * this.of(whole))
        .map(([part, whole]) => `only ${this.percent(part, whole)} of ${whole}: ${part}`),
      ...KINDS.filter((kind) => this.of(kind) === 0).map((kind) => `${kind} was never edited on both sides`),
    ];
  }

  private count(what: string, number = 1): void {
    this.counts.set(what, this.of(what) + number);
  }

  private of(what: string): number {
    return this.counts.get(what) ?? 0;
  }

  private percent(part: string, whole: string): string {
    return `${((100 * this.of(part)) / (this.of(whole) || 1)).toFixed(1)}%`;
  }
}
