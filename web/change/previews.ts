import { configurationOf } from '../../cib/merge/configuration.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { Edits } from '../../lib/editing/workspace.js';

/** A request, as edits of the configuration that it was previewed on. */
export interface PreviewedEdits {
  readonly commands: readonly string[];
  /** The commands' output and warnings. */
  readonly remarks: readonly string[];
  /** Why the commands would miss their goal. Like errors of the verification, these need the user's consent. */
  readonly objections?: readonly string[];
  readonly edits: Edits;
}

/** Each preview holds two copies of the configuration. An evicted one is recalculated. */
const MAX_PREVIEWS = 16;

/** The latest previews, by the digest of their plan, so that exactly the previewed edits are applied. */
export class Previews {
  /** The CIBs are stored as text, which takes much less memory than a tree. */
  private readonly drafts = new Map<
    string,
    Omit<PreviewedEdits, 'edits'> & { readonly base: string; readonly cib: string }
  >();

  keep(digest: string, { edits, ...draft }: PreviewedEdits): void {
    this.drafts.delete(digest);
    this.drafts.set(digest, { ...draft, base: textOf(edits.base), cib: textOf(edits.cib) });
    const [oldest] = this.drafts.keys();
    if (this.drafts.size > MAX_PREVIEWS && oldest !== undefined) this.drafts.delete(oldest);
  }

  /** Removes and returns a preview, so that it is applied only once. */
  take(digest: string): PreviewedEdits | undefined {
    const kept = this.drafts.get(digest);
    this.drafts.delete(digest);
    if (!kept) return undefined;
    const { base, cib, ...draft } = kept;
    return { ...draft, edits: { base: cibOf(base), cib: cibOf(cib) } };
  }
}

const textOf = (cib: Element): string => serialize(configurationOf(cib));

function cibOf(text: string): Element {
  const cib = parseXml(text);
  cib.append(new Element('status'));
  return cib;
}
