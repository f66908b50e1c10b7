/** Keeps this node's notices in the status section: dropped and provisional changes, failed rollbacks and a failed disk. */

import { publishProvisional } from '../../cib/document/provisional.js';
import { FAILED_ROLLBACK, type FailedRollback, failureNotice } from '../../cib/document/trial.js';
import type { Element } from '../../cib/xml/element.js';
import { Losses } from './dropped.js';
import { MAX_NOTICES, NoticeFile, type NoticeKind } from './notice-file.js';
import type { DriverParts } from './parts.js';
import { storageNotices } from './storage-notices.js';
import type { WriterOptions } from './writer.js';

const FAILED_ROLLBACKS: NoticeKind<FailedRollback> = {
  file: 'failed-rollbacks',
  name: FAILED_ROLLBACK,
  noticeOf: failureNotice,
};

export class Notices {
  readonly dropped: Losses;
  private readonly failedRollbacks: NoticeFile<FailedRollback>;
  /** The file that was rejected at the start, until this node's name is known for its notice. */
  private rejected: Element | undefined;

  constructor(
    host: Omit<WriterOptions, 'historyBytes'>,
    private readonly parts: () => DriverParts,
  ) {
    this.dropped = new Losses(host);
    this.failedRollbacks = new NoticeFile(FAILED_ROLLBACKS, host);
  }

  async load(rejected: Element | undefined): Promise<void> {
    this.rejected = rejected;
    await this.dropped.load();
    await this.failedRollbacks.load();
  }

  recordRejected(): void {
    const { document, ordering } = this.parts();
    if (!ordering.peers || !this.rejected) return;
    this.dropped.recordRejected(this.rejected, document.element, ordering.peers.self);
    this.rejected = undefined;
  }

  /** Runs every second, because a merge or a restart of the cluster erases the status. */
  tick(storageFailure: string | undefined): void {
    const { document, ordering, submit } = this.parts();
    const { leads, peers } = ordering;
    this.examineLosses();
    this.publish(this.dropped.changes);
    this.publish(this.dropped.configurations);
    this.pruneDroppedSecrets();
    this.publish(this.failedRollbacks);
    this.publishProvisional();
    for (const request of peers ? storageNotices(document.element, peers, leads, storageFailure) : []) submit(request);
  }

  rollbackFailed(failure: FailedRollback): void {
    this.failedRollbacks.add([failure]);
    this.publish(this.failedRollbacks);
  }

  /** Runs before the journal records the winning CIB, and again at each tick if a disk failure discards that task. */
  examineLosses(): void {
    const { dropped } = this;
    const { writer } = this.parts();
    if (!dropped.needsExamination) return;
    const history = () => writer.history({ configuration: true, last: MAX_NOTICES }).catch(() => []);
    writer.append({ run: async () => dropped.examine(await history()) });
  }

  private publish<Entry>(notices: NoticeFile<Entry>): void {
    const { document, writer, submit } = this.parts();
    const request = notices.reconcile(document.element);
    if (!notices.isSaved) writer.append({ run: () => notices.save() });
    if (request) submit(request);
  }

  /** Members can differ in their objections, so the leader decides. The notice may outlast a leader that ignores it. */
  private publishProvisional(): void {
    const { document, ordering, submit } = this.parts();
    const { leads, peers, isEstablished, provisional } = ordering;
    const request = peers && (leads || isEstablished) && publishProvisional(document.element, provisional);
    if (request) submit(request);
  }

  private pruneDroppedSecrets(): void {
    const { secrets, changes } = this.dropped;
    secrets.retain(changes.entries);
    if (!secrets.isSaved) this.parts().writer.append({ run: () => secrets.save() });
  }
}
