import type { Budget } from '../document/budget.js';
import type { Cib } from '../document/cib.js';
import type { Editor } from '../document/editor.js';
import type { Reading } from '../options/secrets.js';
import type { CibError } from '../result/error.js';
import type { Element } from '../xml/element.js';
import type { Match } from '../xpath/select.js';
import type { Origin, Request } from './request.js';

/**
 * The dependencies of an operation. They are injected, so that a request has the same result on every node. If no hook
 * returns a promise, `perform` completes synchronously.
 */
export interface PerformEnv {
  /** Milliseconds since 1970-01-01 UTC, for `cib-last-written`. */
  readonly now: number;
  /** Which passwords a mask may stand for. */
  readonly reading?: Reading;
  /** Reject a CIB whose feature set is newer than ours. Files are not checked. */
  readonly checkFeatureSet?: boolean;
  /**
   * Validate the CIB after a change. The editor lists the elements to check.
   * @throws CibError `schema_validation`
   */
  validate?(cib: Cib, editor: Editor): void | Promise<void>;
  /**
   * Check that a change can be stored, including a status change.
   * @throws CibError
   */
  checkStorable?(editor: Editor, origin: Origin | undefined): void;
  /** The user's permissions; undefined if unrestricted. Called before any edit. */
  access?(cib: Cib, origin: Origin): Access | undefined | Promise<Access | undefined>;
  /** Upgrade a copy of the CIB to the given schema, or to the newest. */
  upgrade?(root: Element, schema: string | undefined): Upgraded | Promise<Upgraded>;
}

/** One user's permissions, evaluated against the CIB before the request. */
export interface Access {
  /** Whether the user has any write permission. */
  readonly writes: boolean;
  /**
   * The work budget of a request.
   * @throws CibError `E2BIG` if its known costs already exceed that
   */
  budget(request: Request): Budget;
  /** A copy of what the user may read; undefined if that is nothing. */
  readable(): Element | undefined;
  /** Evaluate an XPath on the readable part only, so that predicates cannot test hidden values. */
  select(xpath: string): Match[];
  /** Whether the user may read an element's attributes. */
  canRead(element: Element): boolean;
  /** @throws CibError `EACCES` if the user may not do what the editor did */
  check(editor: Editor): void;
}

export interface Upgraded {
  /** The CIB as far as it could be upgraded. */
  readonly root: Element;
  /** Why the upgrade stopped early. Ignored if it reached any newer schema. */
  readonly error?: CibError | undefined;
}
