import { CibError, ignoreCode } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { type CibClient, type LiveClient, runsPacemaker } from '../clients/cib/client.js';
import { queryCib, requireVisibleRoot } from '../clients/cib/find.js';
import { byOccurrence, type OperationRecord, recordsIn, recordsInPatch } from './recorded-operations.js';

/**
 * The results of all operations since a moment. The status keeps only each resource's latest ones, so they are taken
 * from its patchsets. Where those are not available, the follower's queries supply them.
 */
export class ResultLog {
  readonly results: OperationRecord[] = [];
  /** The transitions that have begun an operation. */
  readonly transitions = new Set<string>();
  /** The requests that precede the log. */
  readonly earlierRequests: ReadonlySet<string>;
  onResult: ((result: OperationRecord) => void) | undefined;
  /** Marks the later results. */
  isInSoak = false;
  private readonly known: Set<string>;

  /** @param before the whole CIB at the start */
  private constructor(
    readonly client: CibClient,
    readonly before: Element,
    readonly close: () => void,
  ) {
    const earlier = recordsIn(before);
    this.known = new Set(earlier.map(({ key }) => key));
    this.earlierRequests = new Set(earlier.map(({ request }) => request));
  }

  /**
   * Call it just before the change.
   * @param earlier the whole CIB at that time, if the change has been made already
   * @throws CibError `EACCES` if ACLs hide the status
   */
  static async open(client: CibClient, earlier?: Element): Promise<ResultLog> {
    let log: ResultLog | undefined;
    // The subscription comes first, so that no result falls between it and the query.
    const early: Element[] = [];
    const subscribe = () =>
      (client as LiveClient).subscribe(({ patch }) => (log ? log.addPatch(patch) : early.push(patch)));
    const unsubscribe = (await runsPacemaker(client)) ? undefined : await subscribe().catch(ignoreCode('EACCES'));
    try {
      const before = earlier ?? requireVisibleRoot(await queryCib(client));
      if (!before.child('status')) throw new CibError('EACCES', 'cannot follow the change: ACLs hide the status');
      log = new ResultLog(client, before, () => unsubscribe?.());
    } catch (error) {
      unsubscribe?.();
      throw error;
    }
    for (const patch of early) log.addPatch(patch);
    return log;
  }

  addStatus(cib: Element): void {
    const records = recordsIn(cib).filter(({ key }) => !this.known.has(key));
    this.add(records.sort(byOccurrence));
  }

  private addPatch(patch: Element): void {
    const status = this.before.child('status');
    this.add(recordsInPatch(patch, (id) => status?.child('node_state', id)?.get('uname') ?? id));
  }

  private add(records: readonly OperationRecord[]): void {
    for (const record of records) {
      if (this.known.has(record.key)) continue;
      this.known.add(record.key);
      this.transitions.add(record.transition);
      if (!record.hasEnded) continue;
      this.results.push(this.isInSoak ? { ...record, isInSoak: true } : record);
      this.onResult?.(record);
    }
  }
}
