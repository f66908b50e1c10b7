/** The schedulers of the hosts' Pacemaker and of Pacemaker 3.0, which ours follows. */
import { execFileSync } from 'node:child_process';
import { withoutInstance } from '../../../cib/cluster/find.js';
import type { TransitionChange } from '../../../cib/cluster/model/graph.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { InstalledScheduler } from '../../../lib/clients/cib/capabilities.js';
import { ChangeComparison, installedChanges, scheduleConfigured } from '../../../lib/editing/impact.js';
import { debianImage, mountImage } from '../../harness/debian/image.js';

const PACKAGES = ['pacemaker-cli-utils'];
const REFERENCE_RELEASE = 'trixie';

/** Call it before entering the test's namespace, which has no package mirror. */
export const prepareReference = (): string => debianImage(PACKAGES, REFERENCE_RELEASE);

function schedulerOf(root: string, packages: readonly string[], release?: string): InstalledScheduler {
  mountImage(packages, root, release);
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', `${root}/tmp`]);
  const env = { PATH: '/usr/sbin:/usr/bin', CIB_shadow_dir: '/tmp' };
  return {
    simulate: async (cib, args) =>
      execFileSync('chroot', [root, 'crm_simulate', '--xml-pipe', ...args], {
        input: serialize(cib),
        encoding: 'utf8',
        stdio: 'pipe',
        env,
      }),
  };
}

export interface SchedulerInput {
  readonly name: string;
  readonly cib: Element;
}

const timeOf = (cib: Element): number => 1000 * Number(cib.get('execution-date')) || Date.now();

const textOf = (changes: readonly TransitionChange[]): string =>
  changes
    .map((each) =>
      each.kind === 'node'
        ? `${each.task} ${each.node}`
        : `${each.change} ${each.resource} ${each.destination ?? each.origin}`,
    )
    .join(', ') || 'nothing';

export class Schedulers {
  private readonly installed: InstalledScheduler;
  private readonly reference = schedulerOf('/run/reference-scheduler', PACKAGES, REFERENCE_RELEASE);

  /** @param packages of the hosts' image */
  constructor(packages: readonly string[]) {
    this.installed = schedulerOf('/run/installed-scheduler', packages);
  }

  /** Whether the hosts' Pacemaker would act on this CIB at its next event or recheck. */
  async hasActions(cib: Element): Promise<boolean> {
    const changes = await installedChanges(this.installed, cib, { now: timeOf(cib) });
    return changes.some((change) => change.kind === 'resource' && !change.blocked);
  }

  /**
   * Describes the first input for which the hosts' Pacemaker decides otherwise about one of the services than 3.0 does.
   * An input counts only if our scheduler plans what 3.0 does.
   */
  async olderDecision(inputs: readonly SchedulerInput[], services: readonly string[]): Promise<string | undefined> {
    const isConcerned = (change: TransitionChange): boolean =>
      change.kind === 'resource' && services.includes(withoutInstance(change.resource));
    for (const { name, cib } of inputs) {
      const now = timeOf(cib);
      const ours = await scheduleConfigured(cib, now);
      const comparison = new ChangeComparison(ours);
      const reference = await installedChanges(this.reference, cib, { now });
      if (!comparison.areSame(reference, ours.changes)) return undefined;
      const installed = await installedChanges(this.installed, cib, { now });
      const older = comparison.without(installed, reference);
      const newer = comparison.without(reference, installed);
      if ([...older, ...newer].some(isConcerned))
        return `for ${name}, this Pacemaker plans ${textOf(older)}, where 3.0 and metronome plan ${textOf(newer)}`;
    }
    return undefined;
  }
}
