/** Features that only some CIB clients support. Callers test for the capability, not for the kind of client. */
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { type CibClient, liveSource } from './client.js';

export type Capability = 'rollback' | 'comments' | 'nodeRemoval' | 'schemaUpgrade';

/** The reason for each capability that is missing. */
export type Missing = Readonly<Partial<Record<Capability, string>>>;

const WITHOUT_CLUSTER: Missing = {
  rollback: 'only a running cluster can roll back an unconfirmed commit',
  comments: 'only a running cluster records a comment',
};

/** @returns undefined if the client has the capability */
export const whyMissing = (client: CibClient, capability: Capability): string | undefined =>
  (liveSource(client) ?? { missing: WITHOUT_CLUSTER }).missing?.[capability];

/** @throws CibError `ENOTSUP` with the reason, unless the client has the capability */
export function requireCapability(client: CibClient, capability: Capability): void {
  const reason = whyMissing(client, capability);
  if (reason !== undefined) throw new CibError('ENOTSUP', reason);
}

/** Pacemaker's scheduler, in the version that is installed on this host. */
export interface InstalledScheduler {
  /**
   * Run its `crm_simulate` on a CIB.
   * @param isSanitized secrets in the CIB are masked, so differences in them are ignored
   * @param outputFile a plain name, under which the arguments make it write a file
   * @returns the standard output, or that file
   * @throws CibError with the command's message
   */
  simulate(cib: Element, args: readonly string[], isSanitized?: boolean, outputFile?: string): Promise<string>;
}
