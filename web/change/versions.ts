import type { Renames } from '../../cib/merge/recorded.js';
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { packed, unpacked } from './packed.js';
import { contentsOf, digestOf } from './review.js';
import { UserShadow } from './shadow.js';

/** For each user. */
const MAX_VERSIONS = 64;
const STALE = 'The configuration has changed since this was opened. Copy your edits, and press Revert.';

interface Kept {
  readonly cib: string;
  /** Absent without a draft. */
  readonly base: string | undefined;
  readonly renames: Renames | undefined;
}

/** The configurations that texts, forms and previews have shown, so that their edits do not revert a later change. */
export class Versions {
  /** By user and version, with the one that was used last at the end. */
  private readonly kept = new Map<string | undefined, Map<string, Kept>>();

  /** Keeps the user's draft, or the configuration that the user may read if there is none. */
  async keepCurrent(client: CibClient, user: string | undefined): Promise<string> {
    return this.keep(user, (await (await UserShadow.open(client, user)).merged()).edits);
  }

  /** @param shown if there is no draft, `base` is `cib` */
  keep(user: string | undefined, shown: Edits): string {
    const { base, cib, renames } = shown;
    const version = digestOf([user, contentsOf(shown)]);
    this.use(user, version, { cib: packed(cib), base: base === cib ? undefined : packed(base), renames });
    return version;
  }

  /**
   * @returns the draft of that time. If there was none, `base` is `cib`
   * @throws CibError `ESTALE` if that version is neither kept nor current, as after a restart of the server
   */
  async find(client: CibClient, user: string | undefined, version: string): Promise<Edits> {
    if (!this.kept.get(user)?.has(version)) await this.keepCurrent(client, user);
    const kept = this.kept.get(user)?.get(version);
    if (!kept) throw new CibError('ESTALE', STALE);
    this.use(user, version, kept);
    const cib = unpacked(kept.cib);
    return { cib, base: kept.base === undefined ? cib : unpacked(kept.base), renames: kept.renames };
  }

  private use(user: string | undefined, version: string, kept: Kept): void {
    const own = this.kept.get(user) ?? new Map<string, Kept>();
    this.kept.set(user, own);
    own.delete(version);
    own.set(version, kept);
    const [oldest] = own.keys();
    if (own.size > MAX_VERSIONS && oldest !== undefined) own.delete(oldest);
  }
}

/** Those of this server. */
export const shownVersions: Versions = new Versions();
