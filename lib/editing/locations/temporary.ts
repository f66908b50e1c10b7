/** The constraints that place resources for the length of a command. See docs/design/leases.md. */
import { TEMPORARY_BAN_SCORE, TEMPORARY_PIN_SCORE } from '../../../cib/merge/holds.js';
import { CibError } from '../../../cib/result/error.js';
import { sectionIn } from '../../../cib/view/view.js';
import { type Element, equal, positionOf } from '../../../cib/xml/element.js';
import { withCleanupGrace } from '../../clients/abort.js';
import type { CibClient } from '../../clients/cib/client.js';
import { forced, urgent } from '../../clients/cib/forced.js';
import { Leaseholder } from '../../clients/cib/lease.js';
import { retrying } from '../../clients/cib/retry.js';
import { beforeSignalOrSuspension } from '../../os/before-signal.js';
import type { Waiter } from '../../waiting/wait-loop.js';
import { readCurrent } from '../workspace/current.js';
import type { Edits } from '../workspace/merge.js';
import { writeOver } from '../workspace/write.js';

const locationsById = (cib: Element): Map<string | undefined, Element> =>
  new Map(
    sectionIn(cib, 'constraints')
      ?.elements('rsc_location')
      .map((each) => [each.id, each]),
  );

/** A copy of a CIB without these location constraints; the CIB itself if there are no ids. */
export function withoutLocations(cib: Element, ids: readonly string[]): Element {
  if (ids.length === 0) return cib;
  const copy = cib.clone();
  const locations = locationsById(copy);
  for (const id of ids) locations.get(id)?.remove();
  return copy;
}

const isSame = (one: Element | undefined, other: Element | undefined): boolean =>
  one && other ? equal(one, other) : one === other;

/** The location constraints that edits create or change. */
function writtenBy({ base, cib }: Edits): Element[] {
  const before = locationsById(base);
  return [...locationsById(cib).values()].filter((each) => !isSame(before.get(each.id), each));
}

/** Respells the scores of a move's constraints in `cib`, so that a later plain move or ban changes them. */
export function markTemporary(edits: Edits): void {
  for (const each of writtenBy(edits))
    each.set('score', each.get('score')?.startsWith('-') ? TEMPORARY_BAN_SCORE : TEMPORARY_PIN_SCORE);
}

const isTemporary = (constraint: Element | undefined): boolean =>
  [TEMPORARY_PIN_SCORE, TEMPORARY_BAN_SCORE].includes(constraint?.get('score') ?? '');

/** Whether another command has written the constraints of these edits again, and not as temporary ones. */
export function areTakenOver(edits: Edits, current: Element): boolean {
  const present = locationsById(current);
  return writtenBy(edits).some(({ id }) => present.has(id) && !isTemporary(present.get(id)));
}

/** A copy of a CIB in which the location constraints that edits have changed are restored, unless they changed again. */
function reverted(current: Element, { base, cib }: Edits): Element {
  const copy = current.clone();
  const before = locationsById(base);
  const after = locationsById(cib);
  const present = locationsById(copy);
  const section = sectionIn(copy, 'constraints');
  const resources = new Set([...(sectionIn(copy, 'resources')?.walk() ?? [])].map(({ id }) => id));
  for (const id of new Set([...before.keys(), ...after.keys()])) {
    const earlier = before.get(id);
    if (isSame(earlier, after.get(id)) || !isSame(after.get(id), present.get(id))) continue;
    present.get(id)?.remove();
    if (section && earlier && resources.has(earlier.get('rsc')))
      section.insert(earlier.clone(), Math.min(positionOf(earlier), section.children.length));
  }
  return copy;
}

/** A copy of a CIB in which the constraints of these edits have the scores of a plain move or ban. */
function lasting(current: Element, edits: Edits): Element {
  const copy = current.clone();
  const present = locationsById(copy);
  for (const written of writtenBy(edits)) {
    const each = present.get(written.id);
    if (each && equal(each, written))
      each.set('score', each.get('score') === TEMPORARY_PIN_SCORE ? 'INFINITY' : '-INFINITY');
  }
  return copy;
}

type Reporter = Pick<Waiter, 'onInterrupt' | 'warn'>;

/** Unless the command settles the constraints, they are reverted: by the command, or by the cluster if that dies. */
export class TemporaryConstraints {
  /** For the transaction that writes them. */
  readonly leases: Leaseholder;
  /** The edits of that transaction. Set them before it commits. */
  edits: Edits | undefined;
  private releasing: Promise<void> | undefined;

  constructor(
    private readonly client: CibClient,
    private readonly reporter: Reporter,
  ) {
    this.leases = new Leaseholder(client);
  }

  /** Runs an action, and reverts the constraints if it fails or is interrupted. */
  async during<T>(act: () => Promise<T>): Promise<T> {
    // A dry run shows the constraints.
    if (this.client.backend !== 'live') return act();
    const release = (): Promise<void> => this.release(this.reporter);
    this.reporter.onInterrupt?.(release);
    const stopListening = beforeSignalOrSuspension(release);
    try {
      return await act();
    } finally {
      await release().finally(stopListening);
    }
  }

  /** @param reporter is told if that reverts anything */
  release(reporter?: Reporter): Promise<void> {
    this.releasing ??= withCleanupGrace(() => this.revert(reporter));
    return this.releasing;
  }

  /** The command leaves the constraints on purpose, so a backup has to keep them too. */
  async keep(): Promise<void> {
    const { edits } = this;
    if (edits && !this.releasing && this.client.backend === 'live')
      await withCleanupGrace(() => this.rewrite((current) => lasting(current, edits)));
    await this.settle();
  }

  /**
   * The command stops waiting, but the move goes on.
   * @returns whether the cluster will remove the constraints afterwards. Otherwise they are kept.
   */
  async handOver(): Promise<boolean> {
    const { hasLeases } = this.leases;
    await (hasLeases ? (this.releasing ??= withCleanupGrace(() => this.leases.giveUp())) : this.keep());
    return hasLeases;
  }

  /** @returns whether that has changed anything */
  private async rewrite(change: (current: Element) => Element): Promise<boolean> {
    const client = urgent(forced(this.client));
    const version = await retrying(
      () => readCurrent(client),
      async (current) => () => writeOver(client, current, { cib: change(current.cib), renames: [] }, {}),
    );
    return version !== undefined;
  }

  /** The command has removed the constraints. */
  settle(): Promise<void> {
    this.releasing ??= withCleanupGrace(() => this.leases.end());
    return this.releasing;
  }

  private async revert(reporter: Reporter | undefined): Promise<void> {
    const { leases } = this;
    await leases.close();
    const { edits } = this;
    if (!edits || !leases.hasWritten) return;
    const write = async (): Promise<boolean> => {
      const base = withoutLocations(edits.base, await leases.superseded());
      return this.rewrite((current) => reverted(current, { base, cib: edits.cib }));
    };
    const ids = writtenBy(edits)
      .map(({ id }) => id)
      .join(' ');
    try {
      if (await leases.releasing(write)) reporter?.warn?.(`the move has not finished; reverted ${ids}\n`);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      const advice = `if the cluster does not, run \`crm configure delete ${ids}\``;
      this.reporter.warn?.(`could not revert the temporary constraints (${error.message}): ${advice}\n`);
    }
  }
}
