import type { Note } from '../../../cib/operations/request.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { Leaseholder } from '../../clients/cib/lease.js';
import type { Environment } from '../../os/environment.js';
import type { CheckSettings } from '../checks/verify.js';
import type { Impact } from '../impact/impact.js';
import type { Preconditions } from '../plan/preconditions.js';
import type { Edits } from '../workspace/merge.js';
import type { ConflictPolicy } from './conflicts.js';
import type { RemovalPolicy } from './removal.js';

/** What a plan must satisfy to be committed. */
export interface Safeguards extends Preconditions {
  /** The id that it must have. */
  readonly ifPlan?: string | undefined;
  readonly noInterrupt?: boolean | undefined;
}

/** All that a transaction knows besides its CIB. Its plan and its commit share these. */
export interface TransactionSettings extends ConflictPolicy, Safeguards {
  now(): Date;
  /** Locates the cluster's votes, the user's preferences and the key of plan ids. By default that of the process. */
  readonly env?: Environment | undefined;
  /** For a plan: predict the actions at this time instead, in milliseconds since 1970-01-01 UTC. */
  readonly rulesAt?: number | undefined;
  /** With `none`, only the CIB manager checks the change. `test/tidy.test.ts` lists who may choose that. */
  readonly checks: CheckSettings | 'none';
  /** The change is forced, so only harms refuse it. */
  readonly acceptsErrors?: boolean | undefined;
  /** Without it, running resources that the change removes are not stopped first. */
  readonly removal?: RemovalPolicy | undefined;
  /** Gets the merged configuration after its verification, and throws if that fails the user's tests. */
  readonly test?: ((cib: Element, client: CibClient) => Promise<void>) | undefined;
  /** The impact, where it is not that on the CIB being written, as for a shadow copy. Undefined if it is. */
  readonly impactOf?: ((edits: Edits) => Promise<Impact | undefined>) | undefined;
  /** Milliseconds after which the cluster rolls the change back unless it is confirmed. */
  readonly confirmWithin?: number | undefined;
  /** The write is temporary, and takes a lease. */
  readonly leases?: Leaseholder | undefined;
  readonly note?: Note | undefined;
  readonly withoutQuorum?: boolean | undefined;
}
