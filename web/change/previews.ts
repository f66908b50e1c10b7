import type { Edits } from '../../lib/editing/workspace.js';
import { packed, unpacked } from './packed.js';

/** A request, as edits of the configuration that it was previewed on. */
export interface PreviewedEdits {
  readonly commands: readonly string[];
  /** Includes the commands that a choice has rejected. */
  readonly requested?: readonly string[];
  /** The commands' output and warnings. */
  readonly remarks: readonly string[];
  /** Why the commands would miss their goal. Like errors of the verification, these need the user's consent. */
  readonly objections?: readonly string[];
  readonly edits: Edits;
  /** Names the configuration that the request was run on. */
  readonly version?: string;
}

/** Each preview holds two copies of the configuration. An evicted one is recalculated. */
const MAX_PREVIEWS = 16;

/** The latest previews, by the digest of their plan, so that exactly the previewed edits are applied. */
export class Previews {
  private readonly drafts = new Map<
    string,
    Omit<PreviewedEdits, 'edits'> & { readonly edits: Omit<Edits, 'base' | 'cib'> & Record<'base' | 'cib', string> }
  >();

  keep(digest: string, { edits, ...draft }: PreviewedEdits): void {
    this.drafts.delete(digest);
    this.drafts.set(digest, { ...draft, edits: { ...edits, base: packed(edits.base), cib: packed(edits.cib) } });
    const [oldest] = this.drafts.keys();
    if (this.drafts.size > MAX_PREVIEWS && oldest !== undefined) this.drafts.delete(oldest);
  }

  /** The commands that a preview has listed, if it was for the requested ones. */
  commandsOf(digest: string, requested: readonly string[]): readonly string[] | undefined {
    const kept = this.drafts.get(digest);
    return JSON.stringify(kept?.requested) === JSON.stringify(requested) ? kept?.commands : undefined;
  }

  /** Removes and returns a preview, so that it is applied only once. */
  take(digest: string): PreviewedEdits | undefined {
    const kept = this.drafts.get(digest);
    this.drafts.delete(digest);
    if (!kept) return undefined;
    const { edits } = kept;
    return { ...kept, edits: { ...edits, base: unpacked(edits.base), cib: unpacked(edits.cib) } };
  }
}
