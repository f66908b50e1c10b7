import { Cib } from '../../../cib/document/cib.js';
import { perform } from '../../../cib/operations/perform.js';
import type { Request, Version } from '../../../cib/operations/request.js';
import { isChange } from '../../../cib/operations/table.js';
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { queryCib } from '../../clients/cib/find.js';
import type { PreviewClient } from '../../clients/cib/preview.js';
import { withStatus } from '../impact/edits.js';
import { readCurrent } from '../workspace/current.js';
import type { Edits } from '../workspace/merge.js';
import type { TransactionSettings } from './settings.js';

/** What a transaction writes. */
export interface Change<Staged extends Edits = Edits> {
  readonly edits: Staged;
  /** A request that makes the edits. It is sent as it is, without a merge, unless resources have to stop first or a safeguard applies. */
  readonly request?: Request;
  /** The edits include the status, and are planned as they are. Only a plan supports that. */
  readonly hasStatus?: boolean;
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

export const mayChangeConfiguration = ({ operation, section, options }: Request): boolean =>
  isChange(operation) && section !== 'status' && !options?.dryRun;

/**
 * Finds the edits of a request by performing it on a copy.
 * @returns undefined if that fails. The CIB manager must then decide, because an ACL user sees only a part of the CIB.
 */
export function changeByRequest(client: CibClient, request: Request, now: Date): Promise<Change | undefined> {
  const withoutStatus = (cib: Element): Element => withStatus(cib, new Element('status'));
  const find = async (): Promise<Change> => {
    const before = request.section === undefined ? await queryCib(client) : (await readCurrent(client)).cib;
    const copy = new Cib(before.clone());
    const options = { ...request.options, noModificationTime: true };
    await perform(copy, { ...withOwnInput(request), options, origin: undefined }, { now: now.getTime() });
    return { edits: { base: withoutStatus(before), cib: withoutStatus(copy.root) }, request };
  };
  return find().catch(ignoreCibError);
}

/** Performing a request can move its input into the CIB. */
const withOwnInput = (request: Request): Request => ({
  ...request,
  input: request.input?.clone(),
  ...(request.requests && { requests: request.requests.map(withOwnInput) }),
});

/** All that commands have done to the copy of a dry run, as a change of its original. */
export function changeOfPreview({ base, cib, needsQuorum, stops, renames, erased }: PreviewClient): Change {
  const changes = diff(base, cib, { ignoreVersion: true }).changes.filter(({ path }) => path.startsWith('/cib/status'));
  const statusRequest: Request = { operation: 'patch', input: writePatchset({ changes }) };
  return {
    edits: { base, cib, stops, renames, erased },
    hasStatus: true,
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
