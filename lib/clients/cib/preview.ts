import { Cib } from '../../../cib/document/cib.js';
import { chainRenames, parseRenames, type Renames } from '../../../cib/merge/recorded.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request } from '../../../cib/operations/request.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { UpgradeStep } from '../../../cib/upgrade/step.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { InstalledScheduler } from './capabilities.js';
import type { CibClient, ErasedHistory, Reply, Stops } from './client.js';
import { fileEnvironment } from './file-environment.js';
import { queryCib } from './find.js';

/** A copy of a CIB in memory, for a dry run. It sends no request to the original once it is made. */
export class PreviewClient implements CibClient {
  readonly backend = 'preview';
  /** The configuration was changed by a request that does not override a lack of quorum. */
  needsQuorum = false;
  /** The number of requests that have changed the copy. */
  writes = 0;
  stops: Stops | undefined;
  /** Those of each request that has any. */
  readonly renamings: Renames[] = [];
  readonly erased: ErasedHistory[] = [];
  readonly restarted: string[] = [];
  private readonly copy: Cib;

  /** @param base the whole CIB as it was read */
  private constructor(
    readonly original: CibClient,
    readonly base: Element,
    private readonly now: () => Date,
  ) {
    this.copy = new Cib(base.clone());
  }

  static async of(original: CibClient, now: () => Date): Promise<PreviewClient> {
    return new PreviewClient(original, await queryCib(original), now);
  }

  /** The whole CIB with the changes. */
  get cib(): Element {
    return this.copy.root;
  }

  get renames(): Renames {
    return chainRenames(this.renamings);
  }

  get location(): string {
    return this.original.location;
  }

  installedScheduler = async (): Promise<InstalledScheduler | undefined> => this.original.installedScheduler?.();

  noteStops(stops: Stops | undefined): void {
    this.stops = stops;
  }

  noteActions(erased: readonly ErasedHistory[], restarted: readonly string[]): void {
    for (const history of erased) this.erased.push(history);
    this.restarted.push(...restarted);
  }

  async call(request: Request): Promise<Reply> {
    const upgrade: UpgradeStep[] = [];
    const environment = fileEnvironment(this.now().getTime(), upgrade, undefined);
    const validate: typeof environment.validate = async (...args) => {
      // The part of a CIB that an ACL user may read need not be valid.
      if (await this.isBaseValid()) await environment.validate?.(...args);
    };
    const options = { ...request.options, noModificationTime: true };
    const { output, version, edits } = await perform(this.copy, { ...request, options }, { ...environment, validate });
    if (edits) this.writes++;
    if (edits && request.note?.renames) this.renamings.push(parseRenames(request.note.renames));
    if (edits?.changesConfiguration && !request.options?.withoutQuorum) this.needsQuorum = true;
    return { output: output?.clone(), version, upgrade };
  }

  async queryText(request: Request): Promise<string> {
    const { output } = await this.call(request);
    return output ? serializePretty(output) : '';
  }

  /** The copy outlives its users; its owner closes the original. */
  async close(): Promise<void> {}

  private async isBaseValid(): Promise<boolean> {
    const { validateConfigured } = await import('../../../cib/schema/validate.js');
    return (
      this.original.backend !== 'live' || (await validateConfigured(this.base).catch(ignoreCibError))?.length === 0
    );
  }
}
