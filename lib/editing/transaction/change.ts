import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request, Version } from '../../../cib/operations/request.js';
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { Element, equal } from '../../../cib/xml/element.js';
import type { CibClient, Reply } from '../../clients/cib/client.js';
import { fileEnvironment } from '../../clients/cib/file-environment.js';
import type { PreviewClient } from '../../clients/cib/preview.js';
import { withStatus } from '../impact/edits.js';
import type { Operation, OperationEdits, Remark } from '../operations/operation.js';
import type { Edits } from '../workspace/merge.js';
import type { TransactionSettings } from './settings.js';

export interface DirectWrite extends Pick<OperationEdits, 'send'> {
  /** That of the edits' base. */
  readonly version: Version;
  /** `send` only makes requests of the client that it is given, so a plan can test it. */
  readonly hasDryRun?: boolean;
  /** The same change, of the CIB as it is now. */
  again(): Promise<DirectChange>;
}

export type DirectChange = Change & { readonly direct: DirectWrite };

/** What a transaction writes. */
export interface Change<Staged extends Edits = Edits> {
  readonly edits: Staged;
  /** Makes the edits without a merge, unless resources have to stop first or a safeguard applies. */
  readonly direct?: DirectWrite;
  /** The edits are those of a dry run, and are planned as they are. */
  readonly isPreview?: boolean;
  /** The request that changes the status, if they do. */
  readonly statusRequest?: Request | undefined;
  /** Adapts the front end's settings to this kind of change. */
  adapt?(settings: TransactionSettings): TransactionSettings;
  /** Warnings for a plan. */
  readonly warnings?: readonly string[];
  /**
   * Runs after the write.
   * @returns warnings
   */
  committed?(version: Version | undefined, settings: TransactionSettings): Promise<readonly string[]>;
  /** Runs after a commit that failed or was declined. */
  failed?(): Promise<void>;
}

/**
 * @param remarks gets those of the operation's last run
 * @param read the CIB, if the caller has it
 */
export async function changeBy(
  client: CibClient,
  operation: Operation,
  remarks: Remark[] = [],
  read?: Reply,
): Promise<DirectChange> {
  const { output: base, version } = read ?? (await client.call({ operation: 'query' }));
  if (!base) throw new CibError('ENXIO', 'No CIB!');
  remarks.length = 0;
  const { cib, erased = [], restarted = [], send, writtenStatus } = await operation(base, remarks);
  const before = base.child('status');
  const after = cib.child('status');
  const hasStatus =
    erased.length + restarted.length > 0 || (before !== after && !(before && after && equal(before, after)));
  const again = () => changeBy(client, operation, remarks);
  return { edits: { base, cib, erased, restarted, hasStatus, writtenStatus }, direct: { version, send, again } };
}

/**
 * Finds the edits of a request by performing it on a copy. The request itself is sent.
 * @param isStrict throw if that fails. Otherwise the CIB manager decides, because an ACL user sees only a part of the CIB.
 */
export const byRequest =
  (request: Request, now: () => Date, isStrict = false): Operation =>
  async (base) => {
    const copy = new Cib(base.clone());
    const options = { ...request.options, noModificationTime: true };
    const { upgrade } = fileEnvironment(0, [], undefined);
    const env = { now: now().getTime(), ...(upgrade && { upgrade }) };
    const performed = perform(copy, { ...withOwnInput(request), options, origin: undefined }, env);
    const isDone = await (isStrict ? performed : performed.catch(ignoreCibError));
    // A whole CIB brings its own status, which is no change of the cluster's.
    const isWhole = request.operation === 'replace' && request.section === undefined && request.xpath === undefined;
    const cib = isWhole ? withStatus(copy.root, base.child('status')) : copy.root;
    const writtenStatus = isWhole && isDone ? (copy.root.child('status') ?? new Element('status')) : undefined;
    return { cib: isDone ? cib : base, writtenStatus, send: (client) => client.call(request) };
  };

/** Performing a request can move its input into the CIB. */
const withOwnInput = (request: Request): Request => ({
  ...request,
  input: request.input?.clone(),
  ...(request.requests && { requests: request.requests.map(withOwnInput) }),
});

/** All that commands have done to the copy of a dry run, as a change of its original. */
export function changeOfPreview({ base, cib, needsQuorum, stops, renames, erased, restarted }: PreviewClient): Change {
  const changes = diff(base, cib, { ignoreVersion: true }).changes.filter(({ path }) => path.startsWith('/cib/status'));
  const statusRequest: Request = { operation: 'patch', input: writePatchset({ changes }) };
  return {
    edits: { base, cib, stops, renames, erased, restarted, hasStatus: true },
    isPreview: true,
    statusRequest: changes.length > 0 ? statusRequest : undefined,
    adapt: (settings) => ({ ...settings, withoutQuorum: !needsQuorum }),
  };
}

/** The edits that replace the configuration section, and keep the current root and status. */
export function replacing(current: Element, cib: Element): Edits {
  const replaced = current.cloneShallow();
  replaced.children.push(...cib.elements('configuration'), ...current.elements('status'));
  return { base: current, cib: replaced };
}
