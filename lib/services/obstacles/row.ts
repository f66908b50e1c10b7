/** A row of the table of obstacles. See docs/design/obstacles.md. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Cause } from '../cause.js';
import type { Copy, Excuse } from '../cib-copy.js';
import type { Correction } from '../explain/correction.js';
import type { Subject } from '../explain/subject.js';
import type { LabelKind } from '../obstacle-labels.js';
import type { Edit } from './edits.js';

/** What a row examines. A subject has all instances and members of a resource, and is scheduled. */
export interface Scopes {
  cluster: { readonly cluster: Cluster };
  node: { readonly cluster: Cluster; readonly node: Node };
  resource: { readonly cluster: Cluster; readonly resource: Resource };
  subject: { readonly cluster: Cluster; readonly subject: Subject };
}

/** The words of an obstacle for each view, and its way out. */
export interface Columns {
  /** A sentence for `why`, plans and verdicts. */
  text: string;
  /** Completes "cannot run on NODE:". */
  state: string;
  /** For `get services`, `describe` and the web UI. Without a subject, that of a resource concerns the member. */
  label: readonly [LabelKind, subject?: string];
  /** An operator's next step ends it, so it excuses an outage in a verdict. */
  excuse: Pick<Excuse, 'text' | 'defersStart' | 'suspends' | 'isForNew'>;
  /** For health: it is easily forgotten, and can block a recovery. */
  finding: {
    readonly code:
      | 'leftover-constraint'
      | 'secret-missing'
      | 'fail-count'
      | `node-${'standby' | 'unhealthy'}`
      | 'maintenance';
    readonly text: string;
    readonly name: string;
    /** It concerns more than the resource. */
    readonly isShared?: boolean;
    /** If `end` would change more than the finding names. */
    readonly fix?: Correction;
  };
  /** A sentence for the status, whose lists do not show it. */
  notice: string;
  /** Ends the cause, and removes no protection. */
  end: Edit;
}

/** A view ignores an obstacle for which its column is absent, or gives no value. */
export type Cells<At> = { readonly [Name in keyof Columns]?: (at: At) => Columns[Name] | undefined | false } & {
  readonly kind: Cause['kind'];
  /** The options, meta-attributes and node attributes that can cause it. */
  readonly settings?: readonly string[];
  /** Lifts it in a copy of the CIB, if `end` does not. */
  readonly lift?: (copy: Copy, at: At) => void;
  /** The id of the element that sets it. */
  readonly setBy?: (at: At) => string | undefined;
};

export type Place = Scopes['cluster'] & Partial<Scopes['node'] & Scopes['resource'] & Scopes['subject']>;

export interface Row extends Cells<Place> {
  readonly scope: keyof Scopes;
  find(place: Place): readonly Place[];
}

/** @param detect whether the obstacle exists, or the details of each one */
export const row = <Scope extends keyof Scopes, Details extends object = object>(
  scope: Scope,
  detect: (place: Scopes[Scope]) => boolean | readonly Details[],
  cells: Cells<Scopes[Scope] & Details>,
): Row => ({
  ...(cells as Cells<Place>),
  scope,
  find(place) {
    const found = detect(place as Scopes[Scope]);
    return typeof found === 'boolean' ? (found ? [place] : []) : found.map((details) => ({ ...place, ...details }));
  },
});
