import { configurationOf } from '../../../cib/merge/configuration.js';
import type { Renames } from '../../../cib/merge/recorded.js';
import { diff } from '../../../cib/patch/diff.js';
import type { Patchset } from '../../../cib/patch/patchset.js';
import { BOOKKEEPING } from '../../../cib/patch/rebase.js';
import type { Element } from '../../../cib/xml/element.js';
import { maskedPatch } from '../secrets/objects.js';
import { withoutSecrets } from '../secrets/stray.js';
import type { Edits } from '../workspace/merge.js';
import { Comparison } from './comparison.js';
import { factsOf, type SetSecret } from './facts.js';
import { statusLine } from './status.js';

export interface SecretChange extends Omit<SetSecret, 'values' | 'earlier'> {
  /** The object had another value under that name. */
  readonly replaces: boolean;
}

/** Edits for display. Each of its forms is masked, and is calculated on request. */
export class Diff {
  readonly #comparison: Comparison;
  readonly #edits: Edits;
  readonly #secret: RegExp | undefined;

  /** @param secret the names whose values are masked; undefined masks none */
  constructor(source: Edits | Comparison, secret: RegExp | undefined) {
    this.#comparison = source instanceof Comparison ? source : new Comparison(source);
    this.#edits = this.#comparison.edits;
    this.#secret = secret;
  }

  /** The configurations before and after the edits. */
  configurations(): { readonly base: Element; readonly cib: Element; readonly renames: Renames | undefined } {
    const { base, cib, renames } = this.#edits;
    const masked = (root: Element): Element => withoutSecrets(configurationOf(root), this.#secret);
    return { base: masked(base), cib: masked(cib), renames };
  }

  /** The masked values that the edits set. The other forms cannot show that they change. */
  secrets(): SecretChange[] {
    if (!this.#secret) return [];
    return factsOf(this.#comparison.objects, this.#secret).secrets.map(({ object, name, becomesEmpty, earlier }) => ({
      object,
      name,
      becomesEmpty,
      replaces: earlier !== undefined,
    }));
  }

  patch(): Patchset {
    return patchOf(this.#edits, this.#secret, this.#comparison.edits.hasStatus);
  }

  /** The removed (`-`) and added (`+`) lines of the status. */
  status(): string[] {
    return this.#comparison.status.map((change) => statusLine(change, this.#secret));
  }

  /** The new schema, if the edits change it. */
  get schema(): string | undefined {
    const schema = this.#edits.cib.get('validate-with');
    return schema === this.#edits.base.get('validate-with') ? undefined : schema;
  }
}

/** The edits as a masked patchset. */
export function patchOf({ base, cib }: Edits, secret: RegExp | undefined, hasStatus = false): Patchset {
  const comparable = (root: Element): Element => {
    const copy = configurationOf(root);
    for (const name of BOOKKEEPING) copy.unset(name);
    if (hasStatus) copy.children.push(...root.elements('status'));
    return copy;
  };
  const { changes } = diff(comparable(base), comparable(cib));
  return maskedPatch({ changes }, secret);
}

export const secretChangeText = ({ name, replaces, becomesEmpty }: SecretChange): string | undefined =>
  becomesEmpty ? `${name} ${replaces ? 'becomes' : 'is'} empty` : replaces ? `${name} has a new value` : undefined;
